import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook, findStep } from '../../runner/book/compile.ts';
import { chosenSteps } from '../../runner/run/series/chosen.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { assertKnown } from './open.ts';

const manifest = await compileBook(CHECKOUT);

test('naming a retired step says what replaces it', () => {
  const said = /scale-failover is retired, and scale-defaults-control replaces it/;
  assert.throws(() => assertKnown(manifest, ['scale-failover']), said);
  assert.throws(() => chosenSteps(manifest, { what: [], to: 'scale-failover' }), said);
  assert.throws(() => assertKnown(manifest, ['constructor']), /has no step/);
});

test('a retired id is never used again, and its replacement is a step', () => {
  for (const [id, replacement] of Object.entries(manifest.retired ?? {})) {
    assert.equal(findStep(manifest, id), undefined);
    assert.ok(findStep(manifest, replacement), replacement);
  }
});
