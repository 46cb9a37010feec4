/** The example of the appendix, as a reader would copy and run it, against two real ssh servers. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync, globSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, describe, test } from 'node:test';
import { execa } from 'execa';
import { findProgram } from '../base/host-packages.ts';
import { replaceFile } from '../base/replace-file.ts';
import { cannotRunSshd, eventually, TestSshd } from '../runner/machine/testing/sshd.ts';
import { openChromium } from '../runner/publish/pdf/chromium.ts';
import { chromiumPath } from '../runner/publish/pdf/chromium-path.ts';
import { CHECKOUT } from '../runner/state.ts';

const PAGE = readFileSync(join(CHECKOUT, 'content/docs/appendices/runbooks.mdx'), 'utf8');
const LISTINGS = new Map(
  [...PAGE.matchAll(/^(`{3,})\w+ title="(.+?)"\n(.*?)^\1$/gms)].map(([, , title, text]) => [title!, text!]),
);

describe('the runbook of the appendix', { skip: cannotRunSshd() }, () => {
  const dir = mkdtempSync(join(tmpdir(), 'kfs-runbook-'));
  const book = join(dir, 'book');
  const outline = join(book, 'content/book.yaml');
  const env = { PATH: `${dir}/bin:${CHECKOUT}:${process.env.PATH}`, KFS_STATE: '', NO_COLOR: '1' };
  const hosts: Record<string, TestSshd> = {};

  const shell = (script: string, cwd = book) =>
    execa('bash', ['-ec', script], { cwd, env, all: true, reject: false, stdin: 'ignore' });
  const succeeds = async (script: string, cwd?: string) => {
    const { exitCode, all, stdout } = await shell(script, cwd);
    assert.equal(exitCode, 0, all);
    return stdout;
  };
  const pageOf = (host: string) => join(hosts[host]!.dir, 'home/site/index.html');
  const unfinished = async () =>
    (JSON.parse((await shell('kfs status --json')).stdout) as Record<string, string>[])
      .filter(({ status }) => status !== 'done')
      .map(({ step, subject, status }) => `${step} ${subject} ${status}`);

  before(async () => {
    for (const [name, text] of LISTINGS) if (name.startsWith('content/')) replaceFile(join(book, name), text);
    for (const name of ['web1', 'web2']) hosts[name] = await TestSshd.start();
    const config = Object.entries(hosts).map(([name, sshd]) =>
      readFileSync(sshd.configFile, 'utf8').replace(`Host ${sshd.name}`, `Host ${name}`),
    );
    replaceFile(join(dir, 'ssh-config'), config.join(''));
    // ssh finds ~/.ssh/config through the password file, so HOME can't move it. A later -F would win over this one.
    replaceFile(join(dir, 'bin/ssh'), `#!/bin/sh\nexec /usr/bin/ssh -F '${dir}/ssh-config' "$@"\n`, 0o755);
  });

  after(async () => {
    for (const sshd of Object.values(hosts)) await sshd.stop();
    rmSync(dir, { recursive: true, force: true, maxRetries: 5 });
  });

  test('an unknown host key stops the run, and the message says how to accept it', async t => {
    hosts.web2!.forgetHostKey();
    t.after(() => hosts.web2!.pinHostKey());
    const { exitCode, all } = await shell('kfs run --on web2');
    assert.notEqual(exitCode, 0);
    assert.match(all, /host key of web2 isn't pinned.*Log in once with `ssh web2`/s);
    assert.ok(!existsSync(join(hosts.web2!.dir, 'home/site')));
  });

  test("the terminal's commands run it, with each host's values, and keep its state out of Git", async () => {
    await succeeds(LISTINGS.get('In the terminal')!);
    assert.equal(readFileSync(pageOf('web1'), 'utf8'), 'Hello from web1\n');
    assert.equal(readFileSync(pageOf('web2'), 'utf8'), 'Good evening from web2\n');
    assert.ok(existsSync(join(book, '.kfs/journal')));
    assert.equal(await succeeds('git init -q; git status --porcelain'), '?? content/');
  });

  test('a change on a host is drift, and a changed value makes only its users stale', async () => {
    rmSync(pageOf('web2'));
    assert.equal((await shell(`kfs --book ${book} check`, dir)).exitCode, 1);
    replaceFile(outline, readFileSync(outline, 'utf8').replace('Hello', '1.10'));
    assert.deepEqual(await unfinished(), ['site-page web1 stale', 'site-page web2 drifted']);
  });

  test('a click in the browser repairs both', { skip: !findProgram(chromiumPath()) }, async t => {
    const server = shell(`exec ${LISTINGS.get('In the browser')!.trim()} --json --no-open --port 0`);
    t.after(() => server.kill() && server);
    const ended = server.then(({ all }) => assert.fail(all));
    const [line] = await Promise.race([once(createInterface(server.stdout), 'line'), ended]);
    const browser = await openChromium(t.signal);
    t.after(() => browser.close());
    const page = await browser.newPage();
    await page.goto(JSON.parse(line).url.replace('#', 'setup/page/#'));
    await page.locator('[data-step="site-page"]').getByRole('button', { name: 'Run on' }).first().click();
    await eventually(async () => (await unfinished()).length === 0, 60_000);
    assert.equal(readFileSync(pageOf('web1'), 'utf8'), '1.10 from web1\n');
    await succeeds('kfs check');
  });

  test("the published site has the steps, and no variable's value", async () => {
    await succeeds(LISTINGS.get('For readers')!);
    const pages = globSync(join(book, 'site/**/*.{html,js,json}')).map(file => readFileSync(file, 'utf8'));
    assert.ok(pages.some(text => text.includes('site-directory')));
    assert.ok(!pages.some(text => text.includes('Good evening')));
  });

  test("the cluster's commands and its state directory are refused", async () => {
    const health = await shell('kfs health');
    assert.equal(health.exitCode, 2);
    assert.match(health.all, /kfs health is for a Kubernetes cluster/);
    replaceFile(join(dir, 'cluster/cluster.yaml'), '');
    assert.match((await shell('KFS_STATE=../cluster kfs run')).all, /is the state directory of a cluster/);
    assert.ok(!existsSync(join(dir, 'cluster/journal')));
  });

  test('lint knows its roles and variables', async () => {
    const chapter = join(book, 'content/docs/setup/page.mdx');
    replaceFile(
      chapter,
      readFileSync(chapter, 'utf8').replace('"web"', '"etcd"').replace('_MACHINE', '_ADDRESS'),
    );
    const { stdout } = await shell('kfs lint');
    assert.match(stdout, /unknown role `etcd`.*workstation, web, all/);
    assert.match(stdout, /doesn't define `\$KFS_ADDRESS`/);
  });
});
