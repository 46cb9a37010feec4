import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { compileBook } from '../../runner/book/compile.ts';
import { readTimes } from '../site/times.ts';
import { longestOf, pausesIn } from './pauses.ts';

const HEAD = '       pauses  the longest, in seconds\n';

test('each output with the table is a drill, whatever its step and its ledgers are called', () => {
  const drills = pausesIn({
    other: 'api 4 2 2\n',
    storm: `a warning\n${HEAD}api         4    7    2\nqueue       0\n\nn1 3 4\n`,
    flood: `${HEAD}files      11  118`,
  });
  assert.deepEqual(drills, [
    {
      step: 'storm',
      ledgers: [
        { name: 'api', count: 4, longest: [7, 2] },
        { name: 'queue', count: 0, longest: [] },
      ],
    },
    { step: 'flood', ledgers: [{ name: 'files', count: 11, longest: [118] }] },
  ]);
  assert.deepEqual([longestOf(drills), longestOf([])], [118, 0]);
});

test('the chart has every recorded step of the book that calls `pauses`', async () => {
  const book = join(import.meta.dirname, '../..');
  const manifest = await compileBook(book);
  const outputs = readTimes(book, manifest)?.outputs ?? {};
  const calling = manifest.steps.filter(({ id, text }) => /^pauses /m.test(text) && id in outputs);
  assert.ok(calling.length > 0, 'the record has no drill');
  assert.deepEqual(
    pausesIn(outputs).map(({ step, ledgers }) => [step, ledgers.length > 0]),
    calling.map(({ id }) => [id, true]),
  );
});
