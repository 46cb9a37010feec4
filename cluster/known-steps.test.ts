import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { assertNone } from '../base/testing/assert-none.ts';
import { namesIn } from '../runner/book/named.ts';
import { knownStepFindings } from '../runner/book/rules/known-steps.ts';
import { CHECKOUT } from '../runner/state.ts';
import { fillSteps, KNOWN_STEPS } from './known-steps.ts';
import { edition, manifest } from './testing/book.ts';

test('lint names a step that a command needs and the book has lost, with its line', () => {
  const known = { ids: KNOWN_STEPS, file: join(import.meta.dirname, 'known-steps.ts') };
  assert.deepEqual(knownStepFindings(known, manifest), []);
  const lines = readFileSync(known.file, 'utf8').split('\n');
  const found = knownStepFindings(known, edition([], ['upgrade-drain'])).map(({ place }) =>
    lines[place.line - 1]?.trim(),
  );
  assert.deepEqual(found, ["drain: 'upgrade-drain',"]);
});

test('a full restore takes its order from the restore of etcd, and never leaves that part out', () => {
  const etcd = manifest.procedures!['restore-etcd']!;
  const added = etcd.toSpliced(etcd.indexOf('restore-etcd-choose'), 0, 'new');
  assert.match(fillSteps(added).join(' '), /restore-etcd-stop new restore-etcd-choose/);
  assert.throws(() => fillSteps(etcd.filter(id => id !== 'restore-api-stop')), { code: 'book-invalid' });
});

test('where a message advises `kfs run`, the book has that step', () => {
  const advised = globSync('{cli,cluster,runner,lab}/**/!(*.test).ts', { cwd: CHECKOUT })
    .flatMap(file => readFileSync(join(CHECKOUT, file), 'utf8').match(/kfs run( [\w/-]+)+/g) ?? [])
    .flatMap(command => command.replace(/--route \S+/, '').match(/(?<= )\w+[-/][\w/-]+/g) ?? []);
  assert.ok(advised.includes('os-stick'));
  assertNone(advised, name => !namesIn(manifest).includes(name));
});
