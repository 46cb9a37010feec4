/** Asked of the real book: no renewed certificate may be forgotten on the workstation. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { init } from '../pki/init.ts';
import { fullState } from '../pki/testing/lab.ts';
import { manifest } from '../testing/book.ts';
import { lab } from '../testing/plan.ts';
import { stepsThatDeliver } from './testing/delivering.ts';

const ids = (files: string[]): string[] => stepsThatDeliver(manifest, files).map(({ id }) => id);

test('each certificate that a renewal replaces, and that is not for the workstation, is carried by a step', () => {
  const renewed = init(lab(), fullState(), { all: true }).map(({ file }) => file);
  assert.deepEqual(ids(renewed), [
    'etcd-keys',
    'base-registry-keys',
    'control-keys',
    'node-keys',
    'node-metrics',
  ]);
  for (const file of renewed) {
    const stays = /^(people|workstation)\//.test(file);
    assert.equal(ids([file]).length, stays ? 0 : 1, file);
  }
});
