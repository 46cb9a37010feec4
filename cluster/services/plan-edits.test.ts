import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseText } from '../../runner/protocol/parse.ts';
import { question } from '../../runner/server/further.ts';
import { edits } from './plan-edits.ts';

test('a deeply nested value is refused, and never thrown', () => {
  const nested = (depth: number, open: string, close: string) =>
    parseText(
      `{"type":"plan.view","request":1,"edits":[{"path":["name"],"value":${open.repeat(depth)}1${close.repeat(depth)}}]}`,
      [question('plan.view', { edits }, () => null)],
    );
  for (const [open, close] of [
    ['[', ']'],
    ['{"a":', '}'],
  ] as const) {
    assert.ok(nested(4, open, close).ok);
    assert.partialDeepStrictEqual(nested(50_000, open, close), { ok: false, request: 1 });
  }
});
