import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { ensurePackages, findProgram, installLine, missingPackages, updateLists } from './host-packages.ts';

const shell = { package: 'dash', why: 'a shell', probe: 'sh' };
const absent = { package: 'kfs-no-such-package', why: 'nothing', probe: 'kfs-no-such-program' };

test('a program is found in PATH and in the folders of root', () => {
  assert.match(findProgram('sh')!, /\/sh$/);
  assert.equal(findProgram('/bin/sh'), '/bin/sh');
  assert.equal(findProgram('kfs-no-such-program'), undefined);
});

test('only what is missing is asked for, in one line to type', () => {
  assert.deepEqual(missingPackages([shell, absent]), [absent]);
  assert.equal(installLine([absent]), 'sudo apt-get install -y --no-install-recommends kfs-no-such-package');
});

test('nothing is said or done when all is there', async () => {
  await ensurePackages([shell], () => assert.fail('said something'));
});

test('a package that cannot be had is named with what it is for and the line to type', async () => {
  await assert.rejects(ensurePackages([absent]), {
    code: 'host-unsupported',
    message: /kfs-no-such-package \(nothing\)/,
    next: installLine([absent]),
  });
});

const noApt = findProgram('apt-get') ? false : 'there is no apt-get here';

test('the lists are updated after whoever is at it already', { skip: noApt, timeout: 60_000 }, async t => {
  const dir = mkdtempSync(join(tmpdir(), 'kfs-apt-'));
  const asked = Promise.withResolvers<void>();
  const goOn = Promise.withResolvers<void>();
  // A source that keeps the first update waiting, and has nothing to give.
  const server = createServer(async (_request, response) => {
    asked.resolve();
    await goOn.promise;
    response.writeHead(404).end();
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => {
    server.closeAllConnections();
    server.close();
    rmSync(dir, { recursive: true, force: true });
  });
  mkdirSync(join(dir, 'state', 'lists', 'partial'), { recursive: true });
  mkdirSync(join(dir, 'cache', 'archives', 'partial'), { recursive: true });
  const { port } = server.address() as AddressInfo;
  writeFileSync(join(dir, 'slow'), `deb [trusted=yes] http://127.0.0.1:${port} ./\n`);
  writeFileSync(join(dir, 'none'), '');
  const options = [`Dir::State=${dir}/state`, `Dir::Cache=${dir}/cache`, 'Dir::Etc::SourceParts=/dev/null'];
  const apt = (list: string) => [
    'apt-get',
    ...[
      ...options,
      `Dir::Etc::SourceList=${join(dir, list)}`,
      'Acquire::http::Proxy=DIRECT',
      'APT::Sandbox::User=root',
    ].flatMap(option => ['-o', option]),
  ];
  const [program = '', ...args] = [...apt('slow'), 'update'];
  const first = spawn(program, args, { stdio: 'ignore' });
  await asked.promise;
  const second = updateLists(apt('none'));
  setTimeout(goOn.resolve, 1500);
  const result = await second;
  assert.equal(result.status, 0, result.tail);
  assert.notEqual(first.exitCode, null);
});
