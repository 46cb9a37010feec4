import assert from 'node:assert/strict';

export const assertNone = <T>(items: readonly T[], isWrong: (item: T) => unknown): void =>
  assert.deepEqual(items.filter(isWrong), []);
