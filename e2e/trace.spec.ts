/** The player of the page How Kubernetes works. `e2e/book/trace.ts` traces a real cluster. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator, Page } from '@playwright/test';
import { startApiServer } from '../cluster/observe/health/testing/api-server.ts';
import { merge } from '../cluster/observe/trace/merge.ts';
import type { LiveTrace } from '../cluster/observe/trace/model.ts';
import { init } from '../cluster/pki/init.ts';
import { loadPlan } from '../cluster/plan/load.ts';
import { RECORDINGS } from '../components/trace/recordings.ts';
import { statePaths } from '../runner/state.ts';
import { expect, expectAccessible, test } from './support/test.ts';

test.use({ machines: ['n1'] });

const figure = (page: Page, name: string) => page.getByRole('figure', { name, exact: true });
const card = (within: Locator) => within.locator('.trace-card:visible');
const press = (within: Locator, name: string) => within.getByRole('button', { name, exact: true }).click();

test('without a runner, the keyboard steps through a recording', async ({ page, runner }) => {
  await page.goto(`${runner.origin}/trace/`);
  const apply = figure(page, 'One apply');
  const slider = apply.getByRole('slider', { name: 'Event' });
  const { events } = merge(RECORDINGS.apply);
  for (const [at, { title }] of events.entries()) {
    await expect(slider).toHaveAttribute('aria-valuetext', `${at + 1} of ${events.length}: ${title}`);
    await slider.press('ArrowRight');
  }
  await expect(card(apply)).toContainText('HTTP/1.1 200 OK');
  await expect(apply.getByRole('definition')).toHaveText([/1 pod/, /1 pod/, 'ready on n1', '1 ready pod']);

  await apply
    .locator(`.trace-player .trace-column[data-at="${events.findIndex(({ id }) => id === 'pod')}"]`)
    .click();
  await expect(apply.getByRole('definition').nth(2)).toHaveText('has no node');
  await expect(card(apply).getByRole('insertion').last()).toHaveText('now: status.phase: Pending');
  await expect(card(apply)).not.toContainText('auditID');
  await press(apply, 'Show the whole line');
  await expect(card(apply)).toContainText('auditID');
  await expect(figure(page, 'Your own trace')).toBeHidden();
  await expectAccessible(page);
});

test('on a phone, the other recordings begin where they halt, and play to their end', async ({
  page,
  runner,
}) => {
  await page.setViewportSize({ width: 360, height: 740 });
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await page.clock.install();
  await page.goto(`${runner.origin}/trace/`);
  for (const name of ['scheduler', 'kubelet']) {
    const recording = figure(page, `Without the ${name}`);
    await expect(card(recording)).toContainText(`Nothing happens: the ${name} is stopped`);
    await press(recording, 'Next');
    await expect(recording.getByRole('status')).toContainText(`The ${name} starts again. Nobody repeats`);
    await press(recording, 'Play');
    expect(await recording.evaluate(element => element.getAnimations({ subtree: true }).length)).toBe(0);
    await page.clock.runFor(60_000);
    await expect(card(recording)).toContainText('The pod responds');
    await expect(recording.getByRole('button', { name: 'Play' })).toBeVisible();
  }
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
});

test('on paper, a still picture and a list take the place of the player', async ({ page, runner }) => {
  await page.goto(`${runner.origin}/trace/`);
  await page.emulateMedia({ media: 'print' });
  const apply = figure(page, 'One apply');
  await expect(apply.locator('.trace-player')).toBeHidden();
  await expect(apply.locator('.trace-still .trace-dot:visible')).toHaveCount(20);
  await expect(page.locator('.trace-list li').nth(19)).toBeVisible();
});

test("the runner says why it can't trace", async ({ page, runner }) => {
  await page.goto(runner.at('/trace/'));
  const own = figure(page, 'Your own trace');
  await expect(own).toContainText('You have no cluster yet.');
  await expect(own.getByRole('button', { name: 'Trace my cluster' })).toBeDisabled();

  const paths = statePaths(runner.state);
  // The sshd keeps its own host key.
  init(loadPlan(paths.plan), { ...paths, knownHosts: `${paths.knownHosts}.unused` });
  const stopApi = await startApiServer(paths, loadPlan(paths.plan));
  stopApi();
  mkdirSync(paths.bin, { recursive: true });
  writeFileSync(join(paths.bin, 'kubectl'), '');
  await page.reload();
  await press(own, 'Trace my cluster');
  await expect(own).toContainText(/The trace failed: no API server can be used \(n1: .*Run kfs health/);
});

test("the reader's own trace grows as the events come, and its lines stay text", async ({ page, runner }) => {
  const { scheduler } = RECORDINGS;
  const markup = '<img src=x onerror=alert(1)>';
  const lines = [{ source: 'blind', machine: 'n2', text: markup } as const, ...scheduler.lines];
  const waiting = {
    ...scheduler,
    hasEnded: false,
    lines: lines.slice(
      0,
      lines.findIndex(({ source }) => source === 'systemd'),
    ),
  };
  let live: LiveTrace = { hasCluster: true, isRunning: false };
  await page.routeWebSocket('**/api/socket', socket => {
    const server = socket.connectToServer();
    socket.onMessage(message => {
      const { type, request, action } = JSON.parse(String(message));
      if (type !== 'trace') return server.send(message);
      if (action === 'start') live = { hasCluster: true, isRunning: true, trace: merge(waiting) };
      socket.send(JSON.stringify({ type: 'reply', request, value: live }));
    });
  });
  await page.goto(runner.at('/trace/'));
  const own = figure(page, 'Your own trace');
  await press(own, 'Trace my cluster');
  await expect(own).toContainText('Waiting for the scheduler to choose a node…');
  await expect(own.getByRole('button', { name: 'Stop' })).toBeFocused();

  live = { hasCluster: true, isRunning: false, trace: merge({ ...scheduler, lines }) };
  await expect(card(own)).toContainText('The pod responds');
  await expect(own.getByRole('listitem')).toHaveText(`Evidence from n2 is missing: ${markup}`);
  await expect(own.getByRole('button', { name: 'Trace again' })).toBeFocused();
});
