import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { CHECKOUT } from '../../../runner/state.ts';
import { readersIn, watching } from './readers.ts';

const BOOK = join(CHECKOUT, 'content', 'book.yaml');
const KFS = join(CHECKOUT, 'runner', 'cli', 'main.ts');

/** Whether a test is said to have read the book that runs this. */
function reads(t: { after(end: () => void): void }, ...args: string[]): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-readers-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const list = join(folder, 'readers');
  const name = 'runner/some.test.ts';
  const env = { ...process.env, ...watching(list, join(CHECKOUT, name)) };
  execFileSync(process.execPath, args, { env, cwd: folder, stdio: 'ignore' });
  return readersIn(list).has(name);
}

for (const [how, text] of Object.entries({
  'at once': `import { readFileSync } from 'node:fs'; readFileSync('${BOOK}');`,
  'with a promise': `import { readFile } from 'node:fs/promises'; await readFile('${BOOK}');`,
  'by its folder': `import fs from 'node:fs'; fs.readdirSync('${CHECKOUT}/content');`,
  'by a program that it starts': `import { execFileSync } from 'node:child_process';
    execFileSync(process.execPath, ['--eval', "fs.readFileSync('${BOOK}')"]);`,
}))
  test(`a test that reads the book is noted: ${how}`, t => {
    assert.equal(reads(t, '--input-type=module', '--eval', text), true);
  });

test('a test that reads something else is not', t => {
  for (const file of ['package.json', 'content/i18n/en.json']) {
    const text = `import { readFileSync } from 'node:fs'; readFileSync('${CHECKOUT}/${file}');`;
    assert.equal(reads(t, '--input-type=module', '--eval', text), false);
  }
  assert.equal(reads(t, KFS, '--help'), false);
});
