/** The small and the large inputs of the benchmarks. Each is a state directory, whose machines ssh never reaches. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { CLUSTER_RULES } from '../../../cluster/plan/for-runner.ts';
import { ALL, lab, machine, planText, WORKER } from '../../../cluster/testing/plan.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import type { Step } from '../../../runner/book/manifest.ts';
import type { JournalEvent } from '../../../runner/events.ts';
import { openJournal } from '../../../runner/journal/journal.ts';
import { newRunId } from '../../../runner/run/attempt/run-cell.ts';
import { Book } from '../../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../../runner/run/environment.ts';
import { CHECKOUT, statePaths } from '../../../runner/state.ts';

export interface Input {
  name: string;
  /** Fills a new directory, and returns the options that make `kfs` use it. */
  make(dir: string): Promise<string[]>;
}

const number = (count: number): string => count.toLocaleString('en-US');

export const machines = (count: number): Input => ({
  name: `${count} machines`,
  async make(dir) {
    const planned = Array.from({ length: count }, (_, at) =>
      machine(at + 1, {
        mac: `52:54:00:00:00:${(at + 1).toString(16).padStart(2, '0')}`,
        roles: at < 3 ? ALL : WORKER,
        power: 'manual',
      }),
    );
    mkdirSync(dir, { recursive: true });
    writeFileSync(join(dir, 'nowhere'), 'Host *\n  ProxyCommand false\n');
    writeFileSync(join(dir, 'passphrase'), 'the passphrase of a benchmark\n');
    const plan = lab({ name: 'bench', machines: planned, ssh: { user: 'core', config: 'nowhere' } });
    writeFileSync(statePaths(dir).plan, planText(plan));
    return ['--state', dir];
  },
});

/** Each step has run once on each machine. Checks, which nobody has pruned yet, fill the journal up to `runs`. */
export const finished = (count: number, runs = 0): Input => ({
  name: runs > 0 ? `${number(runs)} runs` : `${count} finished machines`,
  async make(dir) {
    const options = await machines(count).make(dir);
    const paths = statePaths(dir);
    const manifest = await compileBook(CHECKOUT);
    const book = new Book(manifest, CLUSTER_RULES.load(paths), CLUSTER_RULES);
    const inputs = inputsOf(book, paths);
    const cells = manifest.steps
      .filter(step => !step.asked && !step.undoes && !step.labOnly)
      .flatMap(step => book.subjects(step.id).map(subject => ({ step, subject })));
    const checked = cells.filter(({ step }) => step.kind === 'step');
    openJournal(paths).close();
    // In one transaction, because the journal's own `append` flushes twice for each run.
    using db = new DatabaseSync(paths.journal);
    const insert = db.prepare('INSERT INTO events (at, type, run, body) VALUES (?, ?, ?, ?)');
    const began = Date.now() - 1000 * Math.max(runs, cells.length);
    db.exec('BEGIN');
    for (let index = 0; index < Math.max(runs, cells.length); index++) {
      const { step, subject } = cells[index] ?? checked[(index - cells.length) % checked.length]!;
      const at = began + 1000 * index;
      for (const event of eventsOf(step, subject, inputs(step, subject), at, index >= cells.length))
        insert.run(at, event.type, event.run, JSON.stringify(event));
    }
    db.exec('COMMIT');
    return options;
  },
});

function eventsOf(step: Step, subject: string, inputs: Record<string, string>, at: number, isCheck: boolean) {
  const common = { at, run: newRunId(new Date(at)) };
  const identity = subject === 'workstation' ? subject : `plan:${subject}`;
  const cell = { step: step.id, kind: step.kind, digest: step.digest, subject, identity, inputs };
  const durationMs = at % 9973;
  const output = { status: 0, bytes: 0, sha256: step.digest, durationMs };
  const [outcome, reason] = isCheck ? (['proven', 'the check passes'] as const) : (['done', 'done'] as const);
  return [
    { type: 'run.started', ...common, ...cell, mode: isCheck ? 'check' : 'run', by: 'cli' },
    ...(isCheck ? [] : [{ type: 'run.exited', ...common, ...output } as const]),
    {
      type: 'run.checked',
      ...common,
      phase: isCheck ? 'recheck' : 'after',
      holds: true,
      status: 0,
      output: '',
    },
    { type: 'run.finished', ...common, outcome, reason },
  ] satisfies JournalEvent[];
}

export const THIS_BOOK: Input = { ...machines(3), name: 'this book' };

const STEPS_ON_A_PAGE = 70;

/** A book whose steps each write a file on three machines. */
export const steps = (count: number): Input => ({
  name: `${number(count)} steps`,
  async make(dir) {
    const folder = join(dir, 'book', 'content', 'docs', 'part');
    mkdirSync(folder, { recursive: true });
    for (let page = 1; page <= count / STEPS_ON_A_PAGE; page++) {
      const texts = Array.from({ length: STEPS_ON_A_PAGE }, (_, at) => stepText(`file-${page}-${at + 1}`));
      writeFileSync(join(folder, `page-${page}.mdx`), `---\ntitle: Page ${page}\n---\n${texts.join('')}`);
    }
    return [...(await machines(3).make(dir)), '--book', join(dir, 'book')];
  },
});

const stepText = (id: string): string => `
## Write ${id}

This step writes the machine's name into a file.

\`\`\`sh step="${id}" on="all"
echo "$KFS_MACHINE" >${id}
\`\`\`

\`\`\`sh check="${id}"
grep --fixed-strings "$KFS_MACHINE" ${id}
\`\`\`
`;
