import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { z } from 'zod';
import { readJson } from './json-file.ts';
import { tempFolder } from './testing/temp-folder.ts';

const folder = tempFolder();
const schema = z.object({ left: z.number() });

function read(text: string) {
  writeFileSync(join(folder, 'a.json'), text);
  return readJson(join(folder, 'a.json'), schema, 'delete it');
}

test('a missing file is undefined, and one that an editor has saved is read', () => {
  assert.equal(readJson(join(folder, 'none'), schema, ''), undefined);
  assert.deepEqual(read('\uFEFF{"left": 2}\r\n'), { left: 2 });
});

test('a damaged file is named with its field and the next action, but not quoted', () => {
  assert.throws(() => read('{"left": "2"}'), { message: /a\.json can't be read: left: /, next: 'delete it' });
  assert.throws(() => read('secret'), { code: 'state-broken', message: /read: it isn't valid JSON$/ });
});
