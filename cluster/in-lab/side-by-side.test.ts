import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { setImmediate as turn } from 'node:timers/promises';
import { sideBySide } from './side-by-side.ts';

function watching() {
  const told: string[] = [];
  const report = ({ text }: { text: string }) => void told.push(text);
  return { told, report, signal: new AbortController().signal, between: () => report({ text: 'between' }) };
}

test('the second starts at once, and is shown when the first is done', async () => {
  const [watch, begun] = [watching(), Promise.withResolvers<void>()];
  await sideBySide(
    () => begun.promise,
    async (_signal, report) => {
      report({ phase: 'image', done: 1, total: 3, text: 'early' });
      begun.resolve();
      await turn();
      report({ phase: 'image', done: 2, total: 3, text: 'late' });
    },
    watch,
  );
  assert.deepEqual(watch.told, ['between', 'late']);
});

test('a failure stops the other one, waits for it, and is the error', async () => {
  let hasEnded = false;
  const stopped = async (signal: AbortSignal) => {
    await once(signal, 'abort');
    await turn();
    hasEnded = true;
    throw new Error('stopped');
  };
  const failing = () => Promise.reject(new Error('no space'));
  await assert.rejects(sideBySide(stopped, failing, watching()), /no space/);
  assert.ok(hasEnded);
});
