import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { longApiPauses, MEASURING, measuredIn } from './measured.ts';

const folder = tempFolder();

const step = (output: string) => ({ digest: 'd', durationMs: 1, subject: 'n1', output });

function recordWith(steps: Record<string, object>): string {
  const file = join(folder, 'record.json');
  writeFileSync(file, JSON.stringify({ format: 1, recordedAt: '2026-01-01T00:00:00Z', host: 'h', steps }));
  return file;
}

test('what the steps that measure have printed is shown from the record, and nothing else', () => {
  const file = recordWith({
    'proof-memory': step('etcd 36\nkubelet 35\n'),
    'proof-speed': step('p50 6675 ms\n'),
    tools: step('bash'),
  });
  assert.equal(
    measuredIn(file),
    '\nproof-speed\n    p50 6675 ms\n\nproof-memory\n    etcd 36\n    kubelet 35\n',
  );
});

test('a run that did not come to these steps, or wrote no record, has measured nothing', () => {
  assert.equal(measuredIn(recordWith({ tools: step('bash') })), '');
  assert.equal(measuredIn(join(folder, 'none.json')), '');
});

test('the figures of every drill in the book are shown', async () => {
  const { steps } = await compileBook(CHECKOUT);
  const isDrill = (id: string) => id.startsWith('drill-');
  const shows = steps.flatMap(({ id, kind }) => (kind === 'show' ? [id] : []));
  assert.deepEqual(MEASURING.filter(isDrill).sort(), shows.filter(isDrill).sort());
});

test('a drill in which the API paused for a long time is named, and so is one that was not measured', () => {
  const pauses = (api: string) =>
    step(`       pauses  the longest, in seconds\n${api}\nlone        2   61   46\n`);
  const file = recordWith({
    'drill-calm-pauses': pauses('api         0'),
    'drill-cut-pauses': pauses('api        45    8    4'),
    'drill-cable-pauses': pauses('api         1   30'),
    'drill-freeze-pauses': pauses('api         2   43   41'),
    'drill-hung-pauses': pauses('api         6    8'),
    'drill-full-pauses': pauses('api        17   72   71'),
  });
  assert.deepEqual(longApiPauses(file), [
    'freeze: the API paused for 43 s',
    'full: the API paused for 72 s',
    'clock: the record has no pauses',
  ]);
});

test('on real machines, no step reads the pauses of a drill that only the lab can do', async () => {
  const { steps } = await compileBook(CHECKOUT);
  const text = steps.flatMap(({ text, labOnly }) => (labOnly ? [] : [text])).join('\n');
  const written = new Set(text.match(/(?<=^pauses )\w+/gm));
  const read = new Set(text.match(/(?<=\bpauses-)\w+/g));
  assert.ok(read.size > 0);
  assert.deepEqual(
    [...read].filter(drill => !written.has(drill)),
    [],
  );
});
