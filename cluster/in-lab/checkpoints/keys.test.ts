/** On the real book and the real program: which chapters a change makes run again. */
import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { proposePlan } from '../../../lab/spec.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import type { Manifest } from '../../../runner/book/manifest.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';
import { loadPlan } from '../../plan/load.ts';
import type { Plan } from '../../plan/plan.ts';
import { manifest } from '../../testing/book.ts';
import { chapterEnds } from './keys.ts';

const folder = tempFolder();
const plan = planWith(text => text);

function planWith(change: (text: string) => string): Plan {
  const file = join(folder, 'cluster.yaml');
  writeFileSync(file, change(proposePlan(1, 'uml', 'lab/ssh_config')));
  return loadPlan(file);
}

const ends = (book = manifest, its = plan, state = '/a', machines = 'kernel') =>
  chapterEnds(book, its, statePaths(state), machines);

/** Chapters whose state cannot be used any more. */
const anew = (changed: ReturnType<typeof ends>): string[] =>
  ends()
    .filter(({ key }, index) => key !== changed[index]!.key)
    .map(({ chapter }) => chapter);

const from = (step: string): string[] => {
  const chapters = ends().map(({ chapter }) => chapter);
  return chapters.slice(chapters.indexOf(manifest.steps.find(({ id }) => id === step)!.chapter));
};

/** The book with another text in a chapter, compiled as it is. */
async function bookWith(step: string, change: (chapter: string) => string): Promise<Manifest> {
  const book = join(folder, 'book');
  cpSync(join(CHECKOUT, 'content'), join(book, 'content'), { recursive: true });
  const { file: page } = manifest.steps.find(({ id }) => id === step)!.place;
  const file = join(book, page);
  const text = readFileSync(file, 'utf8');
  assert.ok(change(text) !== text);
  writeFileSync(file, change(text));
  return compileBook(book);
}

const textOf = (step: string): string => manifest.steps.find(({ id }) => id === step)!.text;

test('a change to the last step of Proof runs its chapter again, and nothing before it', async () => {
  const last = manifest.steps.filter(({ chapter }) => chapter.startsWith('one-machine/')).at(-1)!.id;
  const changed = await bookWith(last, text => text.replace(textOf(last), `true\n${textOf(last)}`));
  assert.deepEqual(anew(ends(changed)), from(last));
});

test('a change to what is written about a step runs nothing again', async () => {
  const changed = await bookWith('etcd-start', text => `${text}\nOne more sentence.\n`);
  assert.deepEqual(anew(ends(changed)), []);
});

test('a change to a step of etcd runs etcd and all after it', async () => {
  const changed = await bookWith('etcd-start', text =>
    text.replace(textOf('etcd-start'), `true\n${textOf('etcd-start')}`),
  );
  assert.deepEqual(anew(ends(changed)), from('etcd-start'));
});

test('a change to the plan runs what uses it, and a state folder elsewhere nothing', () => {
  const pods = planWith(text => `${text}pods: 10.99.0.0/16\n`);
  assert.deepEqual(anew(ends(manifest, pods)), from('software-build'));
  assert.deepEqual(anew(ends(manifest, plan, '/b')), []);
});

test('a change to the image of the machines runs their installation and all after it', () => {
  const program = join(folder, 'program');
  for (const part of ['base', 'cli', 'cluster', 'lab', 'runner', 'software'])
    cpSync(join(CHECKOUT, part), join(program, part), { recursive: true });
  const changed = () => anew(chapterEnds(manifest, plan, statePaths('/a'), 'kernel', program));
  assert.deepEqual(changed(), []);
  for (const module of [
    'cli/commands/run.ts',
    'cluster/in-lab/checkpoints/chapters.ts',
    'runner/run/series/series.ts',
  ])
    appendFileSync(join(program, module), '\n');
  assert.deepEqual(changed(), [], 'how steps are run is no part of what they do');
  appendFileSync(join(program, 'software/os-image/packages.txt'), '\n');
  assert.deepEqual(changed(), from('os-image'));
  appendFileSync(join(program, 'software/SHA256SUMS'), '\n');
  assert.deepEqual(changed(), from('software-build'));
});

test('a change to the machines runs all that works on them', () => {
  assert.deepEqual(anew(ends(manifest, plan, '/a', 'another kernel')), from('os-install'));
});
