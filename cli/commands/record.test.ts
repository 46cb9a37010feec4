import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { ownBook } from '../../cluster/testing/kfs.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { step } from '../../runner/book/testing/books.ts';

test('an accepted entry keeps the date and the host of its own run, and an older one those of the older', async t => {
  const { book, kfs } = ownBook(t, step('a', 'true') + step('b', 'true'));
  const { steps } = await compileBook(book);
  const digests = Object.fromEntries(steps.map(({ id, digest }) => [id, digest]));
  const entry = (id: string) => ({ digest: digests[id], durationMs: 1, subject: 'n1' });
  const record = (day: string, host: string, steps: object) =>
    JSON.stringify({
      format: 1,
      recordedAt: `${day}T00:00:00Z`,
      host,
      versions: { KFS_VERSION_ETCD: day },
      steps,
    });
  const target = join(book, 'content', 'record.json');
  writeFileSync(target, record('2026-01-01', 'old', { a: entry('a'), b: entry('b') }));
  const fresh = join(book, 'fresh.json');
  writeFileSync(fresh, record('2026-02-02', 'new', { b: entry('b') }));
  kfs.ok('record', 'accept', fresh);
  assert.deepEqual(JSON.parse(readFileSync(target, 'utf8')), {
    ...JSON.parse(record('2026-02-02', 'new', {})),
    steps: {
      a: { recordedAt: '2026-01-01T00:00:00Z', host: 'old', ...entry('a') },
      b: { recordedAt: '2026-02-02T00:00:00Z', host: 'new', ...entry('b') },
    },
  });
});
