/** The engine's rules hold for the page, the terminal, and joining alike. The tests build one cluster, in this order. */
import { existsSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { Armings } from '../cluster/install/arming.ts';
import { machinesOf } from '../cluster/install/machines.ts';
import { loadPlan } from '../cluster/plan/load.ts';
import { statePaths } from '../runner/state.ts';
import type { BookRunner } from './support/runner.ts';
import { expect, expectAccessible, rowOf, runButton, test } from './support/test.ts';

const MACHINES = ['n1', 'n2', 'n3'];
test.use({ book: 'rules', machines: [...MACHINES, 'n4'] });
test.describe.configure({ mode: 'serial' });

const lines = (runner: BookRunner, machine: string, file: string) =>
  readFileSync(runner.fileOn(machine, file), 'utf8').trim().split('\n');
const touch = (runner: BookRunner, machine: string, file: string) =>
  writeFileSync(runner.fileOn(machine, file), '');
const press = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).click();
const expectStatus = (page: Page, step: string, machine: string, status: string) =>
  expect(rowOf(page, step, machine)).toHaveAttribute('data-status', status);

async function receivesConfig(runner: BookRunner, name: string): Promise<void> {
  const paths = statePaths(runner.state);
  const machine = machinesOf(loadPlan(paths.plan)).find(one => one.name === name)!;
  const armings = new Armings(paths.install);
  await armings.take(await armings.arm(machine, new Date(Date.now() + 600_000), true));
}

test('“Run on all 3” restarts one machine after the other', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/turns/'));
  await press(page, 'Run on all 3');
  for (const machine of MACHINES) await expectStatus(page, 'restart', machine, 'done');
  const moments = MACHINES.flatMap(machine => lines(runner, machine, 'restarts'));
  expect(moments).toEqual(moments.toSorted());
});

test('no machine restarts while another is unhealthy or off, and the unwell one can be repaired', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/cluster/turns/'));
  touch(runner, 'n2', 'sick');
  await runButton(page, 'restart', 'n1').click();
  await expect(rowOf(page, 'restart', 'n1')).toContainText('n2 is unhealthy');
  await runButton(page, 'restart', 'n2').click();
  await expect.poll(() => lines(runner, 'n2', 'restarts').length).toBe(4);
  await expectStatus(page, 'restart', 'n2', 'done');
  await runner.machine('n3').down();
  expect(await runner.kfs('run', 'restart', '--force', '--on', 'n1')).toMatchObject({
    exitCode: 1,
    all: expect.stringContaining('n3 is unhealthy'),
  });
  await runner.machine('n3').up();
  expect(lines(runner, 'n1', 'restarts')).toHaveLength(2);
});

test('a disk is erased once: “Run chapter” and “Run what is stale” then pass over it without asking', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/cluster/disks/'));
  await press(page, 'Run page');
  await page.getByLabel('Type n1 to go on').fill('n1');
  await press(page, 'Destroy and run');
  await expectStatus(page, 'label', 'n1', 'done');
  await press(page, 'Run chapter');
  await expect(page.locator('kfs-chapter')).toContainText('Drills are left out');
  runner.editPlan('/dev/sda', '/dev/sdc');
  await press(page, 'Run what is stale');
  await expectStatus(page, 'label', 'n1', 'done');
  expect([lines(runner, 'n1', 'erased'), lines(runner, 'n1', 'label')]).toEqual([['/dev/sda'], ['/dev/sdc']]);
});

test('a drill runs only by its page, and one for the lab is skipped', async ({ page, runner }) => {
  expect(await runner.kfs('run', 'cluster/disks')).toMatchObject({
    exitCode: 0,
    stderr: expect.stringContaining('--drills'),
  });
  expect(existsSync(runner.fileOn('n1', 'hung'))).toBe(false);
  await page.goto(runner.at('/cluster/drills/'));
  await press(page, 'Run page');
  await expectStatus(page, 'hang', 'n1', 'done');
  await expect(rowOf(page, 'freeze', 'n1')).toContainText('skipped');
});

test('the page shows the steps of a command live, and the command goes on after Ctrl-C', async ({
  page,
  runner,
}) => {
  expect(statSync(statePaths(runner.state).control).mode & 0o777).toBe(0o700);
  await page.goto(runner.at('/cluster/waiting/'));
  const first = runner.kfs('run', 'cluster/waiting', '--on', 'n1', '--verbose');
  await new Promise(resolve =>
    first.stdout.on('data', text => String(text).includes('n1 waits') && resolve(true)),
  );
  await expectStatus(page, 'wait', 'n1', 'running');
  expect((await runner.kfs('check')).exitCode).toBe(3);
  first.kill('SIGINT');
  expect((await first).exitCode).toBe(130);
  const second = runner.kfs('run', 'cluster/waiting', '--on', 'n1');
  await expect(page.locator('kfs-chapter')).toContainText('Running Waiting');
  touch(runner, 'n1', 'go');
  expect(await second).toMatchObject({ exitCode: 0, stdout: expect.stringMatching(/✔ last +n1/) });
  await expectStatus(page, 'last', 'n1', 'done');
});

test('check and accept work beside the page', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/disks/'));
  runner.editPlan('/dev/sdc', '/dev/sdd');
  await expectStatus(page, 'label', 'n1', 'stale');
  expect(await runner.kfs('accept', 'format', 'label')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('accepted label on n1'),
  });
  await expectStatus(page, 'label', 'n1', 'done');
  rmSync(runner.fileOn('n1', 'label'));
  expect((await runner.kfs('check', 'label')).exitCode).toBe(1);
  await expectStatus(page, 'label', 'n1', 'drifted');
});

test('a failing join is shown, and Stop stops it until the reader lets it go on', async ({
  page,
  runner,
}) => {
  const stuck = page.locator('kfs-stuck');
  await page.goto(runner.at('/progress/'));
  touch(runner, 'n2', 'broken');
  await receivesConfig(runner, 'n2');
  await expect(stuck).toContainText(/n2 is stuck at wait \(n2\) since .*Next try/);
  await expectAccessible(page);
  expect((await runner.kfs('install', 'status')).stdout).toMatch(/^n2 .* is stuck at wait \(n2\) since 20/m);
  rmSync(runner.fileOn('n2', 'broken'));
  await press(page, 'Try again now');
  await page.goto(runner.at('/cluster/waiting/'));
  await expectStatus(page, 'wait', 'n2', 'running');
  await press(page, 'Stop after this step');
  await page.goto(runner.at('/progress/'));
  await expect(stuck).toContainText('You stopped its steps');
  touch(runner, 'n2', 'go');
  await expect
    .poll(async () => (await runner.kfs('status', 'wait', '--reasons')).stdout)
    .toMatch(/wait n2 +done/);
  expect(existsSync(runner.fileOn('n2', 'last'))).toBe(false);
  expect((await runner.kfs('install', 'join', '--once')).exitCode).toBe(0);
  expect(existsSync(runner.fileOn('n2', 'last'))).toBe(true);
  await expect(stuck).toBeEmpty();
});

test('plan remove works beside the page', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/waiting/'));
  touch(runner, 'n4', 'go');
  await runButton(page, 'wait', 'n4').click();
  await expectStatus(page, 'wait', 'n4', 'done');
  expect(await runner.kfs('plan', 'remove', 'n4')).toMatchObject({
    exitCode: 0,
    stdout: expect.stringContaining('✔ purge'),
  });
  await expect(rowOf(page, 'last', 'n4')).toHaveCount(0);
});
