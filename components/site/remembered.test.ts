import assert from 'node:assert/strict';
import { statSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { z } from 'zod';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { rememberIn } from './remembered.ts';

test('a later build repeats only the work whose input is new, or whose line was cut off', async t => {
  const folder = tempFolder(t);
  const file = join(folder, 'results');
  const build = async (...inputs: string[]) => {
    const remember = rememberIn(file, z.array(z.unknown()));
    const worked: string[] = [];
    for (const input of inputs) {
      const work = async () => [worked.push(input) && `${input}\n`];
      assert.deepEqual(await remember(input, work), [`${input}\n`]);
    }
    return worked;
  };
  assert.deepEqual(await build('a', 'b', 'a'), ['a', 'b']);
  assert.deepEqual(await build('a', 'c'), ['c']);
  truncateSync(file, statSync(file).size - 2);
  assert.deepEqual(await build('b', 'c'), ['c']);
  assert.deepEqual(await build('a', 'b', 'c'), []);
});
