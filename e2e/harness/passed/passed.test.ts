import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, beforeEach, test } from 'node:test';
import { PassedTests } from './passed.ts';

const folder = mkdtempSync(join(tmpdir(), 'kfs-passed-'));
const [memory, checkout] = [join(folder, 'tests'), join(folder, 'checkout')];
const [PLAIN, READER] = ['runner/a.test.ts', 'runner/b.test.ts'];
after(() => rmSync(folder, { recursive: true }));

const write = (file: string, text: string) => writeFileSync(join(checkout, file), text);
const passed = (suite = 'unit') => new PassedTests(suite, memory, checkout);
const known = () => [PLAIN, READER].filter(file => passed().has(file));

beforeEach(() => {
  rmSync(folder, { recursive: true, force: true });
  for (const path of ['runner', 'content/docs', 'content/i18n'])
    mkdirSync(join(checkout, path), { recursive: true });
  execFileSync('git', ['init', '--quiet'], { cwd: checkout });
  write('.gitignore', 'dist\n');
  write('runner/code.ts', '1');
  write('content/docs/page.mdx', 'one');
  for (const file of [PLAIN, READER]) write(file, 'test');
  const before = passed();
  assert.deepEqual(
    [PLAIN, READER].filter(file => before.has(file)),
    [],
  );
  before.remember([[PLAIN], [READER]], new Set([READER]));
});

test('a test that has passed is known until something changes that it depends on', () => {
  assert.deepEqual(known(), [PLAIN, READER]);
  write('dist', 'built');
  assert.deepEqual(known(), [PLAIN, READER]);
  write('content/docs/page.mdx', 'two');
  assert.deepEqual(known(), [PLAIN]);
  write('content/docs/page.mdx', 'one');
  write(PLAIN, 'another test');
  assert.deepEqual(known(), [READER]);
  write('content/i18n/en.json', '{}');
  assert.deepEqual(known(), []);
  rmSync(join(checkout, 'content/i18n/en.json'));
  assert.deepEqual(known(), [READER]);
  write('runner/code.ts', '2');
  assert.deepEqual(known(), []);
});

test('in another suite, it has not passed', () => {
  assert.equal(passed('slow').has(PLAIN), false);
});

test('after a week, it runs again', () => {
  const old = new Date(Date.now() - 8 * 86_400_000);
  for (const name of execFileSync('ls', [memory], { encoding: 'utf8' }).split('\n').filter(Boolean))
    utimesSync(join(memory, name), old, old);
  assert.deepEqual(known(), []);
});

test('what changed while the tests ran is not taken for what has passed', () => {
  for (const file of ['runner/code.ts', PLAIN]) {
    write(file, '3');
    const during = passed();
    during.has(PLAIN);
    write(file, '4');
    during.remember([[PLAIN]], new Set());
    assert.equal(passed().has(PLAIN), false);
  }
});

test('without git, everything runs', () => {
  rmSync(join(checkout, '.git'), { recursive: true });
  assert.deepEqual(known(), []);
});
