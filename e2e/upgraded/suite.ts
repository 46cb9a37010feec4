/**
 * Slow: a cluster that an earlier edition of the book has built comes along to this one, with everything on its disks. It
 * has three machines by then, or grows to three afterwards.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { duration } from '../../base/duration.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type BookLab, type Ended, inBookLab } from '../book/book-lab.ts';
import { sumOf } from '../book/book-run.ts';
import { holds } from '../book/trial.ts';
import { type Counts, failure, type Outcome, type Suite, type SuiteContext } from '../harness/suite.ts';
import { cacheIsFreed } from './cache.ts';
import { EDITIONS, type Edition, isHere, writeBook } from './edition.ts';
import { differences, lookAt, putIn, storeImage } from './mine.ts';

/** The last chapter that gives a cluster something to lose. */
const END = 'one-machine/storage';

/** From here on, all machines of the cluster do the same work, and every timeout is set. */
const GROWN = 'scale-single-moves';

const say = (text: string): void => void process.stdout.write(`${text}\n`);

export const upgradedSuite: Suite = {
  name: 'upgraded',
  scope: 'full',
  minutes: 240,
  about:
    'clusters that earlier editions of the book have built come along with their data, on one machine and on three',
  matches: filter => editions(filter).length > 0,
  run: async context => {
    const outcomes: Outcome[] = [];
    for (const edition of editions(context.filter)) {
      if (!context.signal.aborted) outcomes.push(await tryEdition(edition, context));
    }
    return sumOf(...outcomes);
  },
};

const editions = (filter = ''): Edition[] => EDITIONS.filter(({ commit }) => commit.includes(filter));

async function tryEdition(edition: Edition, context: SuiteContext): Promise<Outcome> {
  if (isHere(edition)) return inBookLab('upgraded', lab => comesAlong(edition, lab, context))(context);
  return failure(
    `didn't run: this checkout lacks the commit ${edition.commit} (get it with: git fetch --unshallow)`,
  );
}

async function comesAlong(edition: Edition, lab: BookLab, { signal }: SuiteContext): Promise<Counts> {
  const counts: Counts = { passed: 0, failed: 0, skipped: 0 };
  const test = async (title: string, trial: () => Promise<string[]>) => {
    const isRight = await holds(title, signal, trial);
    if (!signal.aborted) counts[isRight ? 'passed' : 'failed']++;
  };

  await buildBefore(edition, lab);
  await putIn(lab);
  const before = await lookAt(lab);
  const end = edition.grows ? GROWN : await lastStep();

  await test('one command brings the cluster to this edition, and says first what runs again', async () => {
    const { status, output } = await lab.kfs('run', '--to', end);
    const said = edition.announces.every(words => words.test(output));
    return status === 0 && said ? [] : [output];
  });
  await test('everything that was in the cluster is there', async () =>
    differences(before, await lookAt(lab)));
  if (!edition.grows) {
    await test('a second run changes nothing', async () =>
      outputIfFailed(await lab.kfs('run', '--twice', '--to', end)));
    await test('two more machines join', async () => grow(lab));
    await test('everything is there on three machines', async () => differences(before, await lookAt(lab)));
  }
  await test('a new machine stores an image', async () => {
    await storeImage(lab, 'n3', 'other:1');
    return [];
  });
  await test('a second run changes nothing on three machines', async () =>
    outputIfFailed(await lab.kfs('run', '--twice', '--to', GROWN)));
  await test('three machines meet the CIS benchmark', async () => outputIfFailed(await lab.kfs('cis')));
  await test('cached files are freed before the kubelet ends pods for them', () => cacheIsFreed(lab));
  return counts;
}

async function grow(lab: BookLab, ...options: string[]): Promise<string[]> {
  const orders = [
    ['plan', 'add', '2'],
    ['lab', 'up', '--closed', '--no-power'],
    ['run', '--to', GROWN, '--destroy', 'n2', 'n3'],
  ];
  for (const order of orders) {
    const failed = outputIfFailed(await lab.kfs(...options, ...order));
    if (failed.length > 0) return failed;
  }
  return [];
}

/** The cluster of that edition. */
async function buildBefore(edition: Edition, lab: BookLab): Promise<void> {
  const begun = Date.now();
  const book = mkdtempSync(join(tmpdir(), 'kfs-edition-'));
  try {
    writeBook(edition, book);
    const last = await lastStep(book);
    orThrow(await lab.kfs('lab', 'up', '--closed', '--no-power', '--disk', edition.disk));
    orThrow(await lab.kfs('--book', book, 'run', '--to', 'plan'));
    orThrow(await lab.kfs('--book', book, 'run', '--from', 'plan-show', '--to', last, '--destroy', 'n1'));
    const failed = edition.grows ? await grow(lab, '--book', book) : [];
    if (failed.length > 0) throw new Error(`the earlier edition doesn't grow:\n${failed.join('\n')}`);
  } finally {
    rmSync(book, { recursive: true, force: true });
  }
  say(`the cluster of ${edition.commit}: ${duration(Date.now() - begun)}`);
}

async function lastStep(book = CHECKOUT): Promise<string> {
  const { chapters } = await compileBook(book);
  return chapters.find(({ slug }) => slug === END)!.steps.at(-1)!;
}

const outputIfFailed = ({ status, output }: Ended): string[] => (status === 0 ? [] : [output]);

function orThrow(ended: Ended): void {
  if (ended.status !== 0) throw new Error(`the earlier edition fails:\n${ended.output}`);
}
