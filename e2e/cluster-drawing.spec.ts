/** The drawing on the page Cluster, with clusters that loopback can't be: a lab, fifty machines, and the recording. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { assess } from '../cluster/observe/health/assess.ts';
import type { Recording } from '../cluster/observe/health/model.ts';
import type { Seen } from '../cluster/observe/health/seen.ts';
import { wellCluster } from '../cluster/observe/health/testing/seen.ts';
import type { BookRunner } from './support/runner.ts';
import { expect, expectAccessible, test } from './support/test.ts';

const RECORDING = join(import.meta.dirname, '..', 'public', 'recordings', 'cluster.json');
const PHONE = { width: 390, height: 844 };
const box = (page: Page, name: string) => page.getByRole('group', { name, exact: true });

/** Answers the page's questions about health from `seen`. Returns its other messages, which the runner gets. */
async function open(page: Page, runner: BookRunner, seen: Seen): Promise<unknown[]> {
  const sent: unknown[] = [];
  for (const { name } of seen.plan.machines) seen.lab.set(name, { power: 'on', cable: 'in' });
  await page.routeWebSocket(/./, socket => {
    const server = socket.connectToServer();
    socket.onMessage(text => {
      const { request, ...message } = JSON.parse(String(text));
      if (message.type === 'health')
        return socket.send(JSON.stringify({ type: 'reply', request, value: assess(seen) }));
      if (message.type !== 'ping') sent.push(message);
      server.send(text);
    });
  });
  await page.goto(runner.at('/cluster/'));
  return sent;
}

const overflowing = (page: Page) =>
  page
    .locator('html, .cluster-box, .cluster-details')
    .evaluateAll(all => all.filter(one => one.scrollWidth > one.clientWidth).map(one => one.className));

test('without a plan, the page leads to the plan', async ({ page, runner }) => {
  await page.goto(runner.at('/cluster/'));
  await expect(page.locator('kfs-cluster')).toContainText('Your machines appear here once you have a plan');
  const { exitCode, all } = await runner.kfs('health');
  expect([exitCode, all]).toEqual([3, expect.stringContaining('kfs plan init')]);
});

test('a lab machine’s buttons send its name and an action, and the runner judges them', async ({
  page,
  runner,
}) => {
  const seen = wellCluster();
  const sent = await open(page, runner, seen);
  await box(page, 'n2').getByRole('button', { name: 'Pull cable' }).click();
  await expect(page.locator('.kfs-notice-bar')).toContainText("n2 isn't a machine of the lab");
  seen.lab.set('n2', { power: 'off', cable: 'out' });
  await expect(box(page, 'n2').getByRole('button', { name: 'Plug in' })).toBeFocused();
  await box(page, 'n2').getByRole('button', { name: 'Switch on' }).click();
  await expect
    .poll(() => sent.slice(-2))
    .toEqual(['unplug', 'on'].map(action => ({ type: 'lab.switch', machine: 'n2', action })));
});

for (const count of [1, 3, 50]) {
  test(`${count} machines fit a wide screen and a phone, light and dark`, async ({ page, runner }) => {
    // axe measures the contrast of every word of fifty machines.
    test.slow(count === 50);
    const seen = wellCluster(count);
    await open(page, runner, seen);
    seen.lab.set(`n${count}`, { power: 'on', cable: 'out' });
    await box(page, 'n1').getByRole('button', { name: 'n1' }).click();
    await expect(box(page, `n${count}`)).toContainText('cable out');
    await expect(page.locator('.cluster-machine')).toHaveCount(count);
    expect(await overflowing(page)).toEqual([]);
    await expectAccessible(page);
    await page.setViewportSize(PHONE);
    await page.evaluate(() => document.documentElement.setAttribute('data-theme', 'dark'));
    expect(await overflowing(page)).toEqual([]);
    await expectAccessible(page);
  });
}

test('without the runner, the page plays the recording of a real run', async ({ page, runner }) => {
  const sockets: string[] = [];
  page.on('websocket', socket => sockets.push(socket.url()));
  await page.goto(`${runner.origin}/basics/files/`);
  await page.getByRole('link', { name: 'Watch a failover' }).click();
  await expect(page.locator('kfs-cluster')).toContainText('This is a recording');
  const position = page.getByRole('slider', { name: 'Position' });
  await expect(position).not.toHaveValue('0');
  await expect(page.getByRole('button', { name: 'Cut power' })).toHaveCount(0);

  const { first, changes } = JSON.parse(readFileSync(RECORDING, 'utf8')) as Recording;
  const change = changes[0]!;
  await position.fill(String(Math.ceil((change.at - first.at) / 1000)));
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await expect(page.getByRole('region', { name: 'What has happened' })).toContainText(change.text);
  await expectAccessible(page);
  const captions = page.getByRole('region', { name: 'Captions' });
  await expect(captions.getByText('toleration')).toBeHidden();
  await captions.getByRole('button', { name: 'NotReady' }).click();
  await expect(captions.getByText('toleration')).toBeVisible();
  await expect(page.locator('.cluster-machine', { hasText: 'NotReady' })).toHaveCount(1);
  const left = await position.inputValue();
  await page.goto(`${runner.origin}/basics/files/`);
  await page.goBack();
  await expect(position).toHaveValue(left);
  await position.press('End');
  await expect(page.getByRole('region', { name: 'What has happened' })).toContainText(changes.at(-1)!.text);
  await page.getByRole('button', { name: 'Play again' }).click();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  expect(sockets).toEqual([]);
});
