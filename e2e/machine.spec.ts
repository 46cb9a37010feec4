/** The page Machine and `kfs explain`: on the recording, and over the real server and ssh on a directory that stands for a root. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { TestRoot } from '../cluster/observe/explain/testing/root.ts';
import { expect, expectAccessible, test } from './support/test.ts';

test.use({ machines: ['n1'] });

const details = (page: Page) => page.locator('.machine-details');
const title = (page: Page) => details(page).getByRole('heading', { level: 2 });

test('without a runner, a recorded machine can be searched, and followed by links and by keyboard', async ({
  page,
  runner,
}) => {
  await page.goto(`${runner.origin}/machine/#:2379`);
  await expect(page.getByText('The book accounts for every file, port, and unit of n1.')).toBeVisible();
  await expect(title(page)).toHaveText(':2379/tcp');
  await details(page).getByRole('link', { name: '/etc/systemd/system/etcd.service' }).click();
  await details(page).locator('pre').getByRole('link', { name: '/etc/etcd/pki/server.crt' }).click();
  await expect(details(page)).toContainText(/Read byetcd\.service.*IssuerCN=lab etcd CA/);
  await page.getByRole('tree').press('ArrowDown');
  await expect(title(page)).toHaveText('/etc/etcd/pki/server.key');
  await expect(details(page)).toContainText('It may hold a secret');
  await page.goBack();
  await expect(title(page)).toHaveText('/etc/systemd/system/etcd.service');

  await page.getByRole('searchbox', { name: 'Search this machine' }).fill('quota-backend');
  await expect(details(page).locator('mark')).toContainText('--quota-backend-bytes');
  await expectAccessible(page);

  await page.setViewportSize({ width: 390, height: 800 });
  await page.getByRole('button', { name: 'Back to the tree' }).click();
  await expect(details(page)).toBeHidden();
  await page.keyboard.press('Enter');
  await expect(title(page)).toBeFocused();
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
});

test('an address that names no item is searched for', async ({ page, runner }) => {
  await page.goto(`${runner.origin}/machine/#/etc/nope.conf`);
  await expect(details(page)).toContainText(/Nothing among .* matches/);
  await page.goto(`${runner.origin}/machine/#port 6443`);
  await expect(title(page)).toHaveText(':6443/tcp');
});

test('with a runner, the page and the command find the same work by hand, and names stay text', async ({
  page,
  runner,
}) => {
  const sshd = runner.machine('n1');
  const root = new TestRoot(join(sshd.dir, 'root'));
  root.link('/../bin/systemctl', join(root.path, 'bin/systemctl'));
  writeFileSync(join(sshd.dir, 'bin/sudo'), `#!/bin/sh\nshift; cd ${root.path} && exec "$@"\n`, {
    mode: 0o755,
  });
  const hostile = '/etc/<img src=x onerror=alert(1)> #%\n';
  root.write(hostile, 'a password');
  root.write('/usr/lib/systemd/system/ssh.service', 'a password');

  await page.goto(runner.at('/basics/files/'));
  await page.getByRole('link', { name: 'Machine', exact: true }).click();
  const findings = page.getByRole('list', { name: 'Not accounted for' }).getByRole('link');
  const names = ['/etc/<img src=x onerror=alert(1)> #%\\x0a', '/usr/lib/systemd/system/ssh.service'];
  await expect(findings).toHaveText(names);
  for (const index of [1, 0]) {
    await findings.nth(index).click();
    await expect(title(page)).toHaveText(names[index]!);
  }
  await expect(page.locator('kfs-machine img')).toHaveCount(0);
  await expect(page.locator('kfs-machine')).not.toContainText('a password');

  const { exitCode, stdout } = await runner.kfs('explain', 'n1', '--json');
  expect(JSON.parse(stdout).items.map(({ name }: { name: string }) => name)).toEqual([hostile, names[1]]);
  expect(exitCode).toBe(1);

  await sshd.down();
  await page.getByRole('button', { name: 'Look again' }).click();
  await expect(page.locator('.machine-notice')).toContainText('n1 is off, or doesn’t respond');
  await expect(findings).toHaveCount(0);
});
