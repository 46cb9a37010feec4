/** Asked of the real book: no renewed certificate may be forgotten on the workstation. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { compileBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { init } from '../pki/init.ts';
import { cleanUp, fullState, lab } from '../pki/testing/lab.ts';
import { stepsThatDeliver } from './testing/delivering.ts';

after(cleanUp);

let book: Manifest;
before(async () => {
  book = await compileBook(CHECKOUT);
});

const ids = (files: string[]): string[] =>
  stepsThatDeliver(
    book,
    files.map(file => ({ file })),
  ).map(({ id }) => id);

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
