import assert from 'node:assert/strict';
import { test } from 'node:test';
import { askingAny } from './any-machine.ts';

const { signal } = new AbortController();
const limitMs = 600_000;

test('the next machine is asked when one fails, and is then asked first', async () => {
  const asked: string[] = [];
  const ask = async (name: string) => {
    asked.push(name);
    if (name === 'n1') throw new Error('refused');
    return name;
  };
  const any = askingAny({ candidates: () => ['n1', 'n2', 'n3'], ask, limitMs }, signal);
  assert.deepEqual([await any(), await any()], ['n2', 'n2']);
  assert.deepEqual(asked, ['n1', 'n2', 'n2']);
});

test('a request to a machine that has died is given up without waiting for its limit', async () => {
  let alive = ['n1', 'n2'];
  let hanging: AbortSignal | undefined;
  const ask = (name: string, signal: AbortSignal) => {
    if (name === 'n2') return Promise.resolve(name);
    [alive, hanging] = [['n2'], signal];
    return new Promise<string>(() => {});
  };
  assert.equal(await askingAny({ candidates: () => [...alive], ask, limitMs }, signal)(), 'n2');
  assert.equal(hanging?.aborted, true);
});

test('if no machine answers, the failure names the last one', async () => {
  const any = askingAny(
    { candidates: () => ['n1', 'n2'], ask: () => new Promise(() => {}), limitMs: 0 },
    signal,
  );
  await assert.rejects(any(), /n2: no response in time/);
});
