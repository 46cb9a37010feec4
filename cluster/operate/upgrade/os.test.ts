import assert from 'node:assert/strict';
import { test } from 'node:test';
import { among, builtWith, onAll } from '../../testing/book.ts';
import { unsaved } from '../procedure/run.ts';
import { operatorOf } from '../procedure/testing/operator.ts';
import { imageToLeave, upgradeOs } from './os.ts';
import { planOf } from './testing/cluster.ts';

const built = await builtWith(planOf());
const TURN = ['upgrade-os-write', 'upgrade-drain', 'upgrade-os-try', 'upgrade-uncordon'];

/** `now` has the digests when a machine's turn comes. */
function attempt(digests: string[], back = false, now = digests) {
  const rootsOf = (all: string[]) =>
    all.map((digest, index) => ({ machine: `n${index + 1}`, digest, remarks: [], packages: new Map() }));
  const operator = operatorOf(built.under(planOf()));
  const look = async (name: string) => rootsOf(now).find(({ machine }) => machine === name)!;
  const image = { digest: 'new', packages: new Map() };
  return { operator, stage: upgradeOs(operator, unsaved(), { image, roots: rootsOf(digests), back, look }) };
}

test('one machine after the other tries the image, and all must be well before each', async () => {
  const { operator, stage } = attempt(['', 'old', '']);
  assert.equal(await stage.run(), undefined);
  assert.deepEqual(among(operator.asked, ...TURN), onAll(...TURN));
  assert.deepEqual(
    among(operator.asked, 'upgrade-well', 'upgrade-os-write'),
    onAll('upgrade-os-write').flatMap(cell => [...onAll('upgrade-well'), cell]),
  );
});

test('after a failed trial, the node takes pods again, and the others stay as they are', async () => {
  const { operator, stage } = attempt(['', '', '']);
  operator.failing = 'upgrade-os-try';
  assert.equal((await stage.run())?.cell?.subject, 'n1');
  assert.deepEqual(among(operator.asked, ...TURN), [
    'upgrade-os-write n1',
    'upgrade-drain n1',
    'upgrade-uncordon n1',
  ]);
});

test('a machine that has the image by now is only uncordoned, so its old root stays', async () => {
  const { operator, stage } = attempt(['', '', 'new'], false, ['new', '', 'new']);
  assert.equal(await stage.run(), undefined);
  assert.deepEqual(among(operator.asked, 'upgrade-os-write', 'upgrade-uncordon'), [
    ...['upgrade-uncordon n3', 'upgrade-uncordon n1', 'upgrade-os-write n2', 'upgrade-uncordon n2'],
  ]);
});

test('only the machines with the new image go back, and they write nothing', async () => {
  const { operator, stage } = attempt(['new', '', ''], true);
  assert.equal(await stage.run(), undefined);
  assert.deepEqual(
    among(operator.asked, 'upgrade-well', 'upgrade-os-write', 'upgrade-os-back', 'upgrade-os-try'),
    [...['upgrade-os-back n1', 'upgrade-os-try n1']],
  );
});

test('the way back leaves the image of the last upgrade, although the mirror has a newer one', () => {
  const rootOf = (digest: string) => ({ machine: 'n1', digest, remarks: [], packages: new Map() });
  const left = (...digests: string[]) => imageToLeave(digests.map(rootOf), rootOf('newest'), 'last').digest;
  assert.deepEqual([left('last', ''), left('last', 'newest'), left('older')], ['last', 'newest', 'newest']);
});
