/** `kfs install join --once` waits for machines that nobody has switched on yet. */

import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { replaceFile } from '../../../base/replace-file.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { Armings } from '../../../cluster/install/arming.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { bookFolder, step } from '../../../runner/book/testing/books.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';

test('it ends when no armed machine is left', async t => {
  const root = tempFolder(t);
  const armings = new Armings(statePaths(root).install);
  const machine = await armings.arm(
    {
      ...{ name: 'n2', mac: '52:54:00:00:00:02', address: '192.0.2.12' },
      ...{ disk: '/dev/vda', erase: false, time: [] },
    },
    new Date(Date.now() + 60_000),
    true,
  );
  const kfs = spawn(join(CHECKOUT, 'kfs'), ['--state', root, 'install', 'join', '--once'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  t.after(() => kfs.kill());
  const ended = once(kfs, 'exit');
  await once(kfs.stdout, 'data');
  assert.equal(await Promise.race([ended, sleep(3000, 'waits')]), 'waits');
  await armings.disarm(machine);
  assert.deepEqual(await ended, [0, null]);
});

test("it ends with status 1 if waiting can't help, and `install status` says why", async t => {
  // Lint refuses this book: a join never runs a drill.
  const steps =
    step('shake', 'true', 'on="workstation" optional="drill"') +
    step('os-config', 'true', 'on="workstation" for="all" needs="shake"');
  const book = bookFolder(t, {
    'docs/01-one.mdx': steps.replace(' needs="shake"', ''),
    'state/cluster.yaml': proposePlan(2, 'uml', 'nowhere'),
    'book.yaml': 'hooks: { config: os-config }',
    'state/nowhere': 'Host *\n  ProxyCommand false\n',
  });
  const paths = statePaths(join(book, 'state'));
  const kfs = (...words: string[]) =>
    execa(join(CHECKOUT, 'kfs'), ['--book', book, '--state', paths.root, ...words], {
      reject: false,
      stdin: 'ignore',
    });
  assert.equal((await kfs('run', 'os-config', '--on', 'n1')).exitCode, 0);
  writeFileSync(join(book, 'docs', '01-one.mdx'), steps);
  const welcome = {
    left: 0,
    until: new Date(Date.now() + 600_000),
    joining: { '52:54:00:77:00:12': new Date() },
  };
  replaceFile(join(paths.install, 'welcome.json'), JSON.stringify(welcome));
  assert.equal((await kfs('install', 'join', '--once')).exitCode, 1);
  assert.match(
    (await kfs('install', 'status')).stdout,
    /^n2 .* is stuck at os-config \(n2\) since 20.*: it needs `shake`/m,
  );
});
