import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { readTimes } from '../../components/site/times.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { bookFolder, step } from '../../runner/book/testing/books.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { figure } from './figures.ts';

test("a suite's figures reach the pages, and everything else in the record stays", async t => {
  const book = bookFolder(t, {
    'content/docs/1/1-one.mdx': ['---', 'title: T', '---', step('a', 'true')].join('\n'),
  });
  const manifest = await compileBook(book);
  const target = join(book, 'content', 'record.json');
  const made = { recordedAt: '2026-01-01T00:00:00Z', host: 'old' };
  const versions = { KFS_VERSION_ETCD: '3.7.4' };
  const a = { digest: manifest.steps[0]!.digest, durationMs: 1, subject: 'n1' };
  const figures = { kept: { ...made, text: '1 s' }, replaced: { ...made, text: '2 s' } };
  writeFileSync(target, JSON.stringify({ format: 1, ...made, versions, figures, steps: { a } }));

  figure(book, 'replaced')('3 s\n');
  figure(book, 'added')('4 s\n');
  const accept = ['--book', book, 'record', 'accept', join(book, 'figures.json')];
  const { status, stderr } = spawnSync(join(CHECKOUT, 'kfs'), accept, { encoding: 'utf8' });
  assert.equal(status, 0, stderr);

  const shown = Object.entries(readTimes(book, manifest)!.figures).map(([name, { text }]) => [name, text]);
  assert.deepEqual(Object.fromEntries(shown), { kept: '1 s', replaced: '3 s\n', added: '4 s\n' });
  const record = JSON.parse(readFileSync(target, 'utf8'));
  assert.deepEqual([record.versions, record.steps], [versions, { a: { ...made, ...a } }]);
});
