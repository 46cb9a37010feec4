import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileChapter } from '../../runner/book/chapter.ts';
import { hintWords, noticeWords, recordWords, whereWords } from './words.ts';

const one = (meta: string) => compileChapter(`\`\`\`sh ${meta}\nx\n\`\`\`\n`, 'c.mdx').steps[0]!;

test('where a step runs, in words', () => {
  const words: Record<string, string> = {
    'step="a" on="workstation"': 'Runs on the workstation.',
    'step="a" on="workstation" for="all"': 'Runs on the workstation, once for each machine.',
    'step="a" on="workstation" for="first"': 'Runs on the workstation, once, for the first machine.',
    'step="a" on="first"': 'Runs on the first machine.',
    'step="a" on="new"': 'Runs on each new machine.',
    'step="a" on="control"': 'Runs on every machine with the role control.',
    'step="a" on="new etcd"': 'Runs on each new machine with the role etcd.',
    'step="a" on="workstation" for="new etcd"':
      'Runs on the workstation, once for each new machine with the role etcd.',
    'gate="a" on="all"': 'Must pass on every machine.',
    'event="a" on="new" hands="2m"': 'Done by hand at each new machine.',
  };
  for (const [meta, expected] of Object.entries(words)) assert.equal(whereWords(one(meta)), expected);
});

test('what to know before it runs', () => {
  const step = one(
    'step="a" on="all" hands="2m" destroys="the disk" reboots either="x" notrun when="several" inturn',
  );
  const alone = { several: false };
  assert.deepEqual(noticeWords(step, alone), [
    'Takes you about 2 min.',
    'Destroys the disk. You confirm it with the machine’s name.',
    'The machine reboots.',
    'Only in a cluster of several machines.',
    'One machine at a time.',
    'One of several alternatives.',
    'We haven’t run this step.',
  ]);
  const usual = one('step="a" on="all" inturn');
  assert.deepEqual(noticeWords(usual, alone), ['With several machines, one at a time.']);
  assert.deepEqual(noticeWords(one('event="a" on="first" inturn optional="drill"'), alone), [
    'A drill: on real machines, it runs only if you ask for it.',
  ]);
});

test('what a reader without the runner must know: how long to wait, and what to repeat for a new machine', () => {
  const words = (meta: string) => hintWords(one(meta));
  assert.deepEqual(words('step="a" on="first" settle="2m"'), ['May need up to 2 min to pass.']);
  assert.deepEqual(words('step="a" on="workstation" optional="byhand"'), [
    'Run it again when you add a machine.',
  ]);
});

test('a page about several machines need not say so at each step', () => {
  assert.deepEqual(noticeWords(one('step="a" on="first" when="several"'), { several: true }), []);
});

test('a record of another text is said to be one', () => {
  const step = one('show="a" on="first"');
  const record = { durationMs: 30_000, subject: 'm1' };
  assert.equal(recordWords(step, undefined), '');
  assert.equal(recordWords(step, { ...record, digest: step.digest }), 'Took 30\u00a0s in the recorded run.');
  assert.equal(recordWords(step, { ...record, digest: step.digest, durationMs: 3000 }), '');
  assert.equal(
    recordWords(step, { ...record, digest: 'x' }),
    'The recorded run used an older text of this step.',
  );
});
