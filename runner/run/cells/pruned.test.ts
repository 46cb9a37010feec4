import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import type { JournalEvent, Outcome, RunMode } from '../../events.ts';
import { repeatedChecks } from '../../journal/repeats.ts';
import { CHECK, testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { TestJournal } from '../testing/test-journal.ts';
import { exerciseState } from './exercise-state.ts';
import { History } from './history.ts';

const BOOK = testBook({
  chapter: {
    'step:one': { on: 'all', ...CHECK, text: 'echo $KFS_A\n' },
    'step:two': { on: 'all', ...CHECK },
  },
});
const EXERCISE = { fault: 'one', solution: 'two' } as Parameters<typeof exerciseState>[1];

const mostly = <T>(usual: T, ...others: T[]) =>
  fc.oneof(
    { arbitrary: fc.constant(usual), weight: 5 },
    { arbitrary: fc.constantFrom(...others), weight: 1 },
  );

/** Mostly a passing check. A run without an outcome stays open, until a later action ends it. */
const action = fc.record({
  step: fc.constantFrom('one', 'two'),
  subject: mostly('n1', 'n2'),
  mode: mostly<RunMode>('check', 'run', 'force'),
  outcome: mostly<Outcome | undefined>(
    'proven',
    'done',
    'failed',
    'check-failed',
    'lost',
    'refused',
    undefined,
  ),
  digest: mostly<string | undefined>(undefined, 'older'),
  meanwhile: mostly('', 'exits', 'installs', 'returns', 'accepts', 'edits', 'ends', 'rejoins'),
});

function journalOf(actions: (typeof action extends fc.Arbitrary<infer One> ? One : never)[]): TestJournal {
  const journal = new TestJournal(BOOK, testPlan(['node'], ['node']));
  const open: string[] = [];
  for (const [at, { step, outcome, meanwhile, ...options }] of actions.entries()) {
    const run = journal.run(step, options);
    const finish = (run: string, outcome: Outcome) =>
      journal.add({ type: 'run.finished', at, run, outcome, reason: `${outcome} ${at}` });
    if (meanwhile === 'exits')
      journal.add({ type: 'run.exited', at, run, status: 0, bytes: 0, sha256: '', durationMs: at });
    if (meanwhile === 'installs') journal.seen(options.subject, 'second');
    if (meanwhile === 'returns') journal.seen(options.subject, 'first');
    if (meanwhile === 'accepts') journal.accepted(step, options.subject);
    if (meanwhile === 'edits') journal.values({ KFS_A: String(at) });
    if (meanwhile === 'ends' && open.length > 0) finish(open.pop()!, 'proven');
    if (meanwhile === 'rejoins' && open[0])
      journal.add({ type: 'run.shipped', at, run: open[0], bootId: 'b' });
    if (outcome) finish(run, outcome);
    if (!outcome || outcome === 'lost') open.push(run);
  }
  return journal;
}

const runOf = (event: JournalEvent): string => ('run' in event ? event.run : '');

test('pruning at any moment changes no cell, then or later, and takes only passing checks', async () => {
  let pruned = 0;
  const actions = fc.array(action, { minLength: 10, maxLength: 40 });
  const property = fc.property(actions, fc.nat(10), (all, later) => {
    const gone = repeatedChecks(
      journalOf(all.slice(0, all.length - later))
        .recorded()
        .map(({ event }) => event),
    );
    pruned += gone.size;
    const journal = journalOf(all);
    const whole = new History(journal.recorded());
    const rest = new History(journal.recorded().filter(({ event }) => !gone.has(runOf(event))));
    const facts = (history: History) => ({
      open: history.open(),
      cells: journal
        .cells(history)
        .all()
        .map(cell => ({
          ...cell,
          versions: journal.cells(history).folded(cell).versions,
          first: history.firstProof(cell.step, cell.subject),
          exercise: exerciseState(history, EXERCISE, cell.subject),
        })),
    });
    assert.deepEqual(facts(rest), facts(whole));
    for (const run of gone)
      assert.partialDeepStrictEqual(whole.run(run), {
        started: { mode: 'check' },
        finished: { outcome: 'proven' },
      });
  });
  await fc.assert(property, { seed: 1, numRuns: 2000 });
  assert.ok(pruned > 500, `only ${pruned} runs were pruned`);
});
