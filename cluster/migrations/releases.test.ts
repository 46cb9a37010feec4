/** Today's program opens what each release has stored. */

import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { assertNone } from '../../base/testing/assert-none.ts';
import { Lab } from '../../lab/lab.ts';
import manifestOfPackage from '../../package.json' with { type: 'json' };
import { readTranscript } from '../../runner/journal/transcript.ts';
import { readCells } from '../../runner/run/cells/read-cells.ts';
import { CHECKOUT, type StatePaths, statePaths } from '../../runner/state.ts';
import { stateWithDisks } from '../in-lab/state.ts';
import { filesBelow } from '../pki/files.ts';
import { inventory } from '../pki/inventory.ts';
import { restore } from '../pki/restore.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import { loadPlan } from '../plan/load.ts';
import { VERSIONS } from '../plan/versions.ts';
import { readAbout } from '../state/about.ts';
import { openState } from '../state/open.ts';
import { manifest } from '../testing/book.ts';
import { STATE_FORMAT } from './state.ts';
import { frozen, RELEASES, setPower, thaw } from './testing/releases.ts';

const cellsOf = (paths: StatePaths) =>
  readCells({ rules: CLUSTER_RULES, manifest, plan: loadPlan(paths.plan), paths });
const keysOf = ({ pki, sshKey }: StatePaths) => [
  readFileSync(sshKey, 'utf8'),
  ...filesBelow(pki).flatMap(name =>
    name === 'root/ca.key' ? [] : [name, readFileSync(join(pki, name), 'utf8')],
  ),
];

/** Today's plan may have more fields, and has today's versions. */
function assertSamePlan({ plan }: StatePaths, release: string): void {
  const then = JSON.parse(readFileSync(frozen(release, 'plan.json'), 'utf8'));
  assert.partialDeepStrictEqual(loadPlan(plan), { ...then, versions: { ...VERSIONS } });
}

test('every earlier release is frozen', () => {
  const released = readFileSync(join(CHECKOUT, 'CHANGELOG.md'), 'utf8').match(/(?<=^## )\d+\.\d+\.\d+$/gm)!;
  const earlier = released.filter(version => version !== manifestOfPackage.version);
  assertNone(earlier, version => !RELEASES.includes(`edition-${version}`));
});

for (const release of RELEASES) {
  test(`${release}: the state directory keeps its plan, its keys, and its progress`, t => {
    const paths = thaw(t, release);
    const [cells, keys, text] = [cellsOf(paths), keysOf(paths), readFileSync(paths.plan, 'utf8')];
    openState(paths);
    assert.partialDeepStrictEqual(readAbout(paths), { format: STATE_FORMAT, keys: { machines: 'lab' } });
    assertSamePlan(paths, release);
    assert.equal(readFileSync(paths.plan, 'utf8') === text, release !== 'first-edition');
    assert.deepEqual(keysOf(paths), keys);
    const certificates = inventory(paths.pki);
    assert.ok(certificates.length > 20 && certificates.every(({ notAfter }) => Date.parse(notAfter)));
    assert.deepEqual(cellsOf(paths), cells);

    const cell = (id: string) => cells.find(({ step }) => step === id)!;
    for (const id of ['plan', 'trust-root', 'trust-etcd', 'trust-backup', 'trust-root-offline'])
      assert.ok(cell(id).provenAt && /^(done|stale)$/.test(cell(id).status), id);
    assertNone(cells, ({ status, reason }) => status === 'stale' && reason?.startsWith('$'));
    const { bytes } = readTranscript(paths, cell('trust-root').run!, 0, 1000);
    assert.match(Buffer.from(bytes).toString(), /root\/ca\.crt/);
  });

  test(`${release}: real machines that took over the lab's directory must still copy their keys`, t => {
    const paths = thaw(t, release);
    const inLab = cellsOf(paths);
    const passphrase = readFileSync(join(paths.root, 'away/paper/passphrase'));
    setPower(paths, 'manual');
    openState(paths);
    assert.equal(readAbout(paths).keys?.machines, 'real');
    assert.deepEqual(readFileSync(join(paths.root, 'passphrase')), passphrase);
    const cells = cellsOf(paths).filter(({ step }) => step.startsWith('trust-'));
    const changed = cells.filter(
      ({ step, status }) => inLab.find(one => one.step === step)!.status !== status,
    );
    assertNone(changed, ({ status }) => status !== 'todo');
    for (const id of ['trust-copies', 'trust-copies-rehearsed'])
      assert.equal(cells.find(({ step }) => step === id)!.status, 'todo');
  });

  test(`${release}: the backup of the keys restores them, and the plan`, async t => {
    const paths = thaw(t, release);
    const restored = statePaths(join(dirname(paths.root), 'new'));
    const passphrase = readFileSync(join(paths.root, 'away/paper/passphrase'), 'utf8').trim();
    await restore(
      restored,
      join(paths.root, 'away/stick-1/backup-with-root.pem'),
      [],
      async () => passphrase,
    );
    openState(restored);
    assert.deepEqual(keysOf(restored), keysOf(paths));
    assert.ok(existsSync(join(restored.pki, 'root/ca.key')));
    assertSamePlan(restored, release);
    assert.equal(readAbout(restored).keys?.machines, 'lab');
  });

  test(`${release}: a saved lab comes back in its own format, and is migrated again`, async t => {
    const paths = thaw(t, release);
    openState(paths);
    const seen = () => [cellsOf(paths), keysOf(paths), readAbout(paths), readFileSync(paths.plan, 'utf8')];
    const before = seen();
    const disk = join(paths.lab, 'machines/n1/disk0.img');
    for (const file of [disk, paths.plan, paths.sshKey]) writeFileSync(file, 'later');
    await new Lab(paths.lab).restore('keys', [], stateWithDisks(paths));
    assert.equal(readAbout(paths).format, 1);
    openState(paths);
    assert.deepEqual(seen(), before);
    assert.equal(readFileSync(disk, 'utf8'), 'a disk\n');
  });
}
