import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { searchFor } from './search.ts';

test('a secret is found as bytes and as text, in a folder and in a file, by its name and the name of the file', async t => {
  const folder = tempFolder(t);
  const [first, second, third] = [randomBytes(32), randomBytes(32), randomBytes(32)];
  const secrets = Object.entries({ first, second, third }).map(([name, bytes]) => ({ name, bytes }));
  const search = searchFor(secrets, folder);
  mkdirSync(join(folder, 'below'));
  const raw = join(folder, 'below', 'raw');
  const text = join(folder, 'below', 'text');
  writeFileSync(raw, Buffer.concat([randomBytes(100), Buffer.from('\n'), first!, randomBytes(10)]));
  writeFileSync(text, `{"key":"${Buffer.from(second!.toString('hex')).toString('base64')}"}`);
  assert.deepEqual(await search(join(folder, 'below')), [
    { secret: 'second', file: text },
    { secret: 'first', file: raw },
  ]);
  assert.deepEqual(await search(raw), [{ secret: 'first', file: raw }]);
});
