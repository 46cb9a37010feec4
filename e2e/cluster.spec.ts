/** The page Cluster and `kfs health`, over the real server and ssh. The tests build one cluster, in their order. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import type { Health } from '../cluster/observe/health/model.ts';
import { startApiServer } from '../cluster/observe/health/testing/api-server.ts';
import { Programs } from '../cluster/observe/health/testing/programs.ts';
import { init } from '../cluster/pki/init.ts';
import { loadPlan } from '../cluster/plan/load.ts';
import { statePaths } from '../runner/state.ts';
import { expect, expectAccessible, test } from './support/test.ts';

const NAMES = ['n1', 'n2', 'n3'];
const API = '10.99.0.10';
test.use({ machines: NAMES });
test.describe.configure({ mode: 'serial' });

let programs: Record<string, Programs>;
let stopApi: (() => void) | undefined;
test.beforeAll(({ runner }) => {
  programs = Object.fromEntries(NAMES.map(name => [name, new Programs(runner.machine(name))]));
});
test.afterAll(() => stopApi?.());

const box = (page: Page, name: string) => page.getByRole('group', { name, exact: true });
const part = (page: Page, id: string) => page.locator(`.cluster-parts [data-key="${id}"]`);
const verdict = (page: Page) => page.locator('.cluster-verdict');

test('each part appears when the machines get it, and links to its chapter', async ({ page, runner }) => {
  await page.goto(runner.at('/basics/files/'));
  await page.getByRole('link', { name: 'Cluster', exact: true }).click();
  await expect(verdict(page)).toHaveText('All 3 machines are up.');
  await expect(part(page, 'etcd')).toContainText('You build it in Bootstrap etcd');
  await expect(part(page, 'ceph').getByRole('link')).toHaveAttribute('href', '/one-machine/ceph/');
  await expect(page.getByRole('button', { name: 'Cut power' })).toHaveCount(0);
  await expectAccessible(page);

  for (const name of NAMES) programs[name]!.hasStatus();
  for (const name of NAMES) programs[name]!.runsEtcd(name === 'n1');
  programs.n1!.hasAddress(API);
  await expect(part(page, 'etcd')).toContainText('3 of 3 members up, and a write needs 2.');
  await expect(box(page, 'n1')).toContainText(new RegExp(`API ${API}.*etcdleader`));
  await expect(part(page, 'ceph')).toContainText('You build it in');

  for (const name of NAMES) programs[name]!.runsCeph();
  const paths = statePaths(runner.state);
  // The sshds keep their own host keys.
  init(loadPlan(paths.plan), { ...paths, knownHosts: `${paths.knownHosts}.unused` });
  stopApi = await startApiServer(paths, loadPlan(paths.plan));
  await expect(part(page, 'ceph')).toContainText(/3 of 3 disks up.*Pools keep 3 replicas.*of 29\.9 GiB used/);
  await expect(part(page, 'kubernetes')).toContainText('3 of 3 nodes ready');
  await expect(part(page, 'certificates')).toContainText(/expires in [\d,]+ days/);
  await expect(box(page, 'n2')).toContainText(/Node.*Ready.*kube-network-policies.*kubelet\sv1\./);
  await expect(verdict(page)).toContainText(/All 3 machines are up, and \d+ tests pass/);
  await expectAccessible(page);
});

test('kfs health prints the same beside the running server', async ({ runner }) => {
  const { exitCode, stdout } = await runner.kfs('health');
  expect(stdout).toMatch(/^✔ All 3 machines are up, and \d+ tests pass/);
  expect(stdout).toMatch(/✔ n1 +10\.99\.0\.11 \+API +up .* leader +1\/1 up +Ready/);
  expect(stdout).toContain('3 of 3 nodes ready');
  expect(exitCode).toBe(0);
});

test('a failing test is a fault with a cure, and its report stays text', async ({ page, runner }) => {
  const report = '<img src=x onerror=alert(1)> `too` \x1b[31mhot';
  programs.n2!.test('fans', false, report);
  const { exitCode, stdout } = await runner.kfs('health', '--json');
  const { faults } = JSON.parse(stdout) as Health;
  const text = 'n2: the test fans fails: <img src=x onerror=alert(1)> `too` hot';
  expect(faults.map(fault => fault.text)).toEqual([text]);
  expect(exitCode).toBe(1);

  await page.goto(runner.at('/cluster/'));
  const todo = page.getByRole('region', { name: 'What to do' });
  await expect(todo).toContainText(text);
  await expect(todo.getByRole('link')).toHaveAttribute('href', `/${faults[0]!.cure.path}`);
  const details = box(page, 'n2').getByRole('button', { name: 'n2' });
  await details.press('Enter');
  await expect(page.getByRole('row', { name: /^fans BAD <img/ })).toBeVisible();
  await expect(page.locator('kfs-cluster img')).toHaveCount(0);
  await expectAccessible(page);
  programs.n2!.test('fans', true, 'cool');
  await expect(page.getByRole('row', { name: 'fans ok cool' })).toBeVisible();
  await expect(details).toBeFocused();
});

test('a machine goes silent, the others take over, and a recording has it, too', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/'));
  await expect(verdict(page)).toContainText('All 3 machines are up');
  const file = join(runner.state, 'recording.json');
  const recorder = runner.kfs('health', '--record', file);
  let printed = '';
  recorder.stdout.on('data', bytes => {
    printed += bytes;
  });
  await expect.poll(() => printed).toContain('Watching');

  const reconnect = runner.machine('n1').silenceLinks();
  await expect(box(page, 'n1')).toContainText(/unreachable.*was leader.*Last response \d+\ss ago/);
  await runner.machine('n1').down();
  reconnect();
  programs.n2!.hasAddress(API);
  programs.n3!.runsEtcd(true);
  await expect(box(page, 'n2')).toContainText(`API ${API}`);
  await expect(box(page, 'n1')).not.toContainText('API');
  await expect(part(page, 'etcd')).toContainText(/2 of 3 members up.*n3 is the leader/);
  await expect(page.getByRole('region', { name: 'What has happened' })).toContainText(
    'n1 has stopped responding',
  );
  await expect(part(page, 'kubernetes')).not.toContainText('The last response');
  await expectAccessible(page);

  await expect.poll(() => printed).toMatch(/n1 has stopped responding/);
  recorder.kill('SIGINT');
  expect((await recorder).exitCode).toBe(1);
  expect(readFileSync(file, 'utf8')).toContain('n1 has stopped responding');
});

test('without the API, its last answer says its age, and without the runner the whole page does', async ({
  page,
  runner,
}) => {
  await page.goto(runner.at('/cluster/'));
  await expect(part(page, 'kubernetes')).toContainText('2 of 3 nodes ready');
  stopApi?.();
  await expect(part(page, 'kubernetes')).toContainText(
    /No API server responds.*The last response came \d+\ss ago/,
  );
  await expect(page.getByRole('region', { name: 'What to do' })).toContainText('accepts no connection');
  programs.n3!.runsEtcd(false);
  programs.n2!.runsEtcd(true);
  await expect(part(page, 'etcd')).toContainText('n2 is the leader');
  await runner.down();
  await expect(verdict(page)).toContainText(/That was \d+\ss ago/);
  await expectAccessible(page);
});
