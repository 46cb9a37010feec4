import assert from 'node:assert/strict';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import type { Lab } from '../../lab/lab.ts';
import { labPaths, machinePaths } from '../../lab/paths.ts';
import { closedLab, noLab, planOf } from '../../lab/testing/support.ts';
import { statePaths } from '../../runner/state.ts';
import { Armings } from '../install/arming.ts';
import { switchOn, switchOnInstalled } from './switch-on.ts';

test('a blank machine asks the network again as long as it is armed', { skip: noLab }, async t => {
  const paths = statePaths(tempFolder(t));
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

test('installed machines are switched on, but only if the whole cluster is off', async t => {
  const paths = labPaths(tempFolder(t));
  const disks = { installed: 'a partition table', blank: '\0\0', installing: 'a partition table' };
  for (const [name, contents] of Object.entries(disks)) {
    replaceFile(machinePaths(paths, name).disk(0), contents);
  }
  const pressed = async (blank: 'on' | 'off') => {
    const calls: string[] = [];
    const machines = [
      { name: 'installed', power: 'off' },
      { name: 'blank', power: blank },
      { name: 'installing', power: 'off', stick: 'stick.img' },
    ];
    const lab = {
      paths,
      status: async () => ({ up: true, machines }),
      power: async (name: string, action: string) => void calls.push(`${name} ${action}`),
      waitForSsh: async (name: string) => void calls.push(`${name} responds`),
    };
    await switchOnInstalled(lab as unknown as Lab, () => {});
    return calls;
  };
  assert.deepEqual(await pressed('off'), ['installed on', 'installed responds']);
  assert.deepEqual(await pressed('on'), []);
});
