/** `kfs install join --once` waits for machines that nobody has switched on yet. */

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { replaceFile } from '../../../base/replace-file.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { Armings } from '../../../cluster/install/arming.ts';
import { machinesOf } from '../../../cluster/install/machines.ts';
import { kfsIn, ownBook } from '../../../cluster/testing/kfs.ts';
import { ALL, testPlan, WORKER } from '../../../cluster/testing/plan.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { step } from '../../../runner/book/testing/books.ts';
import { statePaths } from '../../../runner/state.ts';

test('it ends when no armed machine is left', async t => {
  const root = tempFolder(t);
  const armings = new Armings(statePaths(root).install);
  const machine = await armings.arm(
    machinesOf(testPlan(ALL, WORKER))[1]!,
    new Date(Date.now() + 60_000),
    true,
  );
  const kfs = kfsIn(root).start('install', 'join', '--once');
  t.after(() => kfs.kill());
  const ended = kfs.then(({ exitCode }) => exitCode);
  await once(kfs.stdout, 'data');
  assert.equal(await Promise.race([ended, sleep(3000, 'waits')]), 'waits');
  await armings.disarm(machine);
  assert.equal(await ended, 0);
});

test("it ends with status 1 if waiting can't help, and `install status` says why", t => {
  // Lint refuses this book: a join never runs a drill.
  const steps =
    step('shake', 'true', 'on="workstation" optional="drill"') +
    step('os-config', 'true', 'on="workstation" for="all" needs="shake"');
  const { kfs, paths, edit } = ownBook(t, steps.replace(' needs="shake"', ''), {
    'state/cluster.yaml': proposePlan(2, 'uml', 'nowhere'),
    'content/book.yaml': 'hooks: { config: os-config }',
    'state/nowhere': 'Host *\n  ProxyCommand false\n',
  });
  kfs.ok('run', 'os-config', '--on', 'n1');
  edit(steps);
  const welcome = {
    left: 0,
    until: new Date(Date.now() + 600_000),
    joining: { '52:54:00:77:00:12': new Date() },
  };
  replaceFile(join(paths.install, 'welcome.json'), JSON.stringify(welcome));
  assert.equal(kfs('install', 'join', '--once').exitCode, 1);
  assert.match(
    kfs.ok('install', 'status'),
    /^n2 .* is stuck at os-config \(n2\) since 20.*: it needs `shake`/m,
  );
});
