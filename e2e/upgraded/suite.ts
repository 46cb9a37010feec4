/**
 * Slow: a cluster that an earlier edition of the book has built comes along to this one, with everything on its disks. It
 * has three machines by then, or grows to three afterwards.
 */
import { mkdtempDisposableSync } from 'node:fs';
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
import { EDITIONS, type Edition, isHere, unpack } from './edition.ts';
import { differences, lookAt, putIn, storeImage } from './mine.ts';
import { followsToNewNode, writeToScriptVolume } from './script-volume.ts';

/** The last chapter that gives a cluster something to lose. */
const END = 'one-machine/storage';

/** From here on, all machines of the cluster do the same work, and every timeout is set. */
const GROWN = 'scale-single-moves';

/** Later chapters need *Proof* up to this step. On three machines, its rest takes a quarter of an hour in each edition. */
const SHOP = 'proof-shop-open';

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
  if (edition.hasThree) await writeToScriptVolume(lab);
  const before = await lookAt(lab);
  const onThree = edition.hasThree ? await toThree() : ['--to', GROWN];
  const steps = edition.hasThree ? onThree : ['--to', await lastStep()];

  await test('one command brings the cluster to this edition, and says first what runs again', async () => {
    const { status, output } = await lab.kfs('run', ...steps);
    const said = edition.announces.every(words => words.test(output));
    return status === 0 && said ? [] : [output];
  });
  await test('everything that was in the cluster is there', async () =>
    differences(before, await lookAt(lab)));
  if (edition.hasThree) {
    await test("the script's volume follows its pod to a new node", () => followsToNewNode(lab));
  } else {
    await test('a second run changes nothing', async () =>
      outputIfFailed(await lab.kfs('run', '--twice', ...steps)));
    await test('two more machines join', async () => grow(lab));
    await test('everything is there on three machines', async () => differences(before, await lookAt(lab)));
  }
  await test('a new machine stores an image', async () => {
    await storeImage(lab, 'n3', 'other:1');
    return [];
  });
  await test('a second run changes nothing on three machines', async () =>
    outputIfFailed(await lab.kfs('run', '--twice', ...onThree)));
  await test('three machines meet the CIS benchmark', async () => outputIfFailed(await lab.kfs('cis')));
  await test('cached files are freed before the kubelet ends pods for them', () => cacheIsFreed(lab));
  return counts;
}

async function grow(lab: BookLab): Promise<string[]> {
  const orders = [
    ['plan', 'add', '2'],
    ['lab', 'up', '--closed', '--no-power'],
    ['run', '--to', GROWN, '--destroy', 'n2', 'n3'],
  ];
  for (const order of orders) {
    const failed = outputIfFailed(await lab.kfs(...order));
    if (failed.length > 0) return failed;
  }
  return [];
}

/** The cluster of that edition. The lab is today's, because earlier ones can't be closed. */
async function buildBefore(edition: Edition, lab: BookLab): Promise<void> {
  const begun = Date.now();
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-edition-'));
  const book = folder.path;
  unpack(edition, book);
  const earlier = async (...args: string[]) =>
    orThrow(await (edition.adapt ? lab.kfs('--book', book, ...args) : lab.kfsOf(book, ...args)));
  const up = async () =>
    orThrow(await lab.kfs('lab', 'up', '--closed', '--no-power', '--disk', edition.disk));

  await up();
  if (edition.hasThree) {
    await earlier('plan', 'add', '2');
    await up();
  }
  await earlier('run', '--to', 'plan');
  // Without --fresh, the earlier program could restore a saved chapter in a lab of its own, which is open.
  const steps = edition.hasThree
    ? [...(await toThree(book)), '--fresh', '--destroy', 'n1', 'n2', 'n3']
    : ['--to', await lastStep(book), '--destroy', 'n1'];
  await earlier('run', '--from', 'plan-show', ...steps);
  say(`the cluster of ${edition.commit}: ${duration(Date.now() - begun)}`);
}

/** The arguments of `kfs run` for three machines that do the same work, without the rest of *Proof*. */
async function toThree(book = CHECKOUT): Promise<string[]> {
  const { chapters } = await compileBook(book);
  const last = chapters.findIndex(({ steps }) => steps.includes(GROWN));
  const names = chapters
    .slice(0, last + 1)
    .filter(({ steps }) => steps.length > 0)
    .flatMap(({ slug, steps }) => (steps.includes(SHOP) ? steps.slice(0, steps.indexOf(SHOP) + 1) : [slug]));
  return [...names, '--to', GROWN];
}

async function lastStep(book = CHECKOUT): Promise<string> {
  const { chapters } = await compileBook(book);
  return chapters.find(({ slug }) => slug === END)!.steps.at(-1)!;
}

const outputIfFailed = ({ status, output }: Ended): string[] => (status === 0 ? [] : [output]);

function orThrow(ended: Ended): void {
  if (ended.status !== 0) throw new Error(`the earlier edition fails:\n${ended.output}`);
}
