import assert from 'node:assert/strict';
import { existsSync, readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { eventually } from '../../base/testing/eventually.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { Console } from './console.ts';

test('a log that has grown too large is put aside at the next power-on, and the new one is written', async t => {
  const folder = tempFolder(t);
  const log = join(folder, 'console.log');
  const machine = new Console(log, join(folder, 'socket'), 10);
  const session = async (text: string) => {
    const output = new PassThrough();
    machine.plug(output, new PassThrough());
    output.end(text);
    // The log is written behind.
    await eventually(() => existsSync(log) && readFileSync(log, 'utf8').endsWith(text));
    return readFile(log, 'utf8');
  };
  t.after(() => machine.close());
  assert.equal(await session('short'), 'short');
  assert.equal(await session(', and longer'), 'short, and longer');
  assert.equal(await session('third'), 'third');
  assert.equal(await readFile(`${log}.1`, 'utf8'), 'short, and longer');
});
