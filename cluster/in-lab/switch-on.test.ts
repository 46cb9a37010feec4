import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { closedLab, noLab, planOf } from '../../lab/testing/support.ts';
import { statePaths } from '../../runner/state.ts';
import { Armings } from '../install/arming.ts';
import { switchOn } from './switch-on.ts';

test('a blank machine asks the network again as long as it is armed', { skip: noLab }, async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-on-'));
  const paths = statePaths(folder.path);
  const lab = closedLab(paths.lab);
  const plan = await planOf(paths.root, 1);
  const armings = new Armings(paths.install);
  const machine = await armings.arm(
    { ...plan.machines[0]!, erase: false, time: [] },
    new Date(Date.now() + 600_000),
  );
  await lab.up({ plan });
  const said: string[] = [];
  const disarm = (line: string) => {
    said.push(line);
    void armings.disarm(machine);
  };
  await assert.rejects(
    switchOn(paths, 'n1', disarm).finally(() => lab.down({ erase: true })),
    /nothing to boot/,
  );
  assert.deepEqual(said, ['n1 is armed, and waits for an answer from kfs install serve --boot']);
});
