/** What a page can ask for: one function a type. Each either returns the reply or throws why not. */

import type { Step } from '../book/manifest.ts';
import { namesIn } from '../book/named.ts';
import { isGood } from '../events.ts';
import type { Ask, AskType, Replies } from '../protocol/messages.ts';
import { subjectsOfStep } from '../run/cells/subjects.ts';
import { chooseRoute } from '../run/chosen-route.ts';
import { environmentOf } from '../run/environment.ts';
import type { Selection } from '../run/runner.ts';
import { troublesOfRun } from '../run/troubles.ts';
import type { Hub } from './hub.ts';
import { reaching } from './reaching.ts';
import { Refused } from './refused.ts';
import { titleOf } from './series.ts';
import type { Source } from './source.ts';

/** How much of a failed run's output is compared with the tables. */
const END_BYTES = 4096;

/** The page that asks, as far as an answer needs it. */
export interface Asker {
  /** Joins a source; the page learns the stream's number before its first byte. */
  attach(source: Source, offset: number, began?: boolean): { stream: number; offset: number };
}

type Asked<T extends AskType> = Extract<Ask, { type: T }>;
type Answers = {
  [T in AskType]: (hub: Hub, client: Asker, ask: Asked<T>) => Replies[T] | Promise<Replies[T]>;
};

export function answer(hub: Hub, client: Asker, ask: Ask): unknown {
  const further = hub.further?.questions.find(({ type }) => type === ask.type);
  if (further) return further.answer(ask as never);
  const handler = ANSWERS[ask.type] as (hub: Hub, client: Asker, ask: Ask) => unknown;
  return handler(hub, client, ask);
}

const ANSWERS: Answers = {
  run: async (hub, _client, { step, subject, digest, mode, confirm, size }) => {
    assertCell(hub, step, subject, digest);
    assertPlan(hub);
    const asked = { step, subject, digest, mode, by: 'page', confirm, size };
    const { run, outcome, reason } = await hub.runner.run(asked);
    // The journal doesn't have a refusal that comes before the run has begun.
    if (outcome === 'refused') hub.refusals.add(asked, reason);
    return { run, outcome, reason };
  },

  series: (hub, _client, ask) => {
    const selection = selectionOf(hub, ask);
    return { id: hub.series.start(selection, titleOf(hub.runner.manifest(), selection), ask.destroy ?? []) };
  },

  'series.preview': (hub, _client, ask) => ({ destroying: hub.runner.destroying(selectionOf(hub, ask)) }),

  'series.check': (hub, _client, { book }) => {
    assertBook(hub, book);
    assertPlan(hub);
    return { id: hub.series.check() };
  },

  'series.stop': (hub, _client, { id }) => {
    hub.series.stop(id);
    return null;
  },

  stop: async (hub, _client, { run, force }) => {
    assertRun(hub, run);
    await hub.runner.stop(run, force);
    return null;
  },

  hands: (hub, _client, { run }) => {
    assertRun(hub, run);
    hub.runner.handsDone(run);
    return null;
  },

  accept: async (hub, _client, { step, subject, digest }) => {
    assertCell(hub, step, subject, digest);
    await hub.runner.accept(step, subject, digest);
    return null;
  },

  values: (hub, _client, { step, subject }) => {
    const { variables } = assertCell(hub, step, subject);
    const environment = hub.runner.environment(step, subject);
    return { values: Object.fromEntries(variables.map(name => [name, environment[name] ?? ''])) };
  },

  attach: (hub, client, { run, offset, last, began }) => {
    assertRun(hub, run);
    const source = hub.sourceOf(run);
    const total = source.total();
    return client.attach(source, Math.min(offset ?? Math.max(0, total - (last ?? total)), total), began);
  },

  'attach.shell': (hub, client, { shell, offset, began }) => {
    const session = hub.shells.get(shell);
    return client.attach(session, Math.min(offset, session.total()), began);
  },

  'shell.open': async (hub, _client, { machine, size }) => {
    const known =
      machine === 'workstation' || hub.runner.plan()?.machines.some(({ name }) => name === machine);
    if (!known) throw new Refused('subject-unknown', `The plan has no machine ${machine}.`);
    const on = machine === 'workstation' ? machine : 'all';
    const env = environmentOf(
      { plan: hub.runner.plan(), rules: hub.runner.rules },
      hub.paths,
      { on },
      machine,
    );
    // Without a locale, readline takes the bytes of other letters for commands. sshd passes none on.
    const LANG = (machine === 'workstation' && process.env.LANG) || 'C.UTF-8';
    const open = () => hub.shells.open(machine, size, { LANG, ...env });
    return { shell: await reaching(hub.further, machine, open) };
  },

  'shell.close': (hub, _client, { shell }) => {
    hub.shells.end(shell);
    return null;
  },

  'run.info': (hub, _client, { run }) => hub.runs.info(run),
  'run.troubles': ({ runner, runs }, _client, { run }) => {
    const { step, outcome, check, reason = '', bytes = 0 } = runs.info(run);
    if (!outcome || isGood(outcome)) return { troubles: [] };
    const end = runner.transcript(run, Math.max(0, bytes - END_BYTES), END_BYTES).bytes;
    // The check before the step fails as a rule, so it explains nothing.
    const checked = check && !check.holds && check.phase !== 'before' ? check.output : '';
    return {
      troubles: troublesOfRun(runner.manifest(), step, [Buffer.from(end).toString(), checked, reason]),
    };
  },

  route: (hub, _client, { name }) => {
    chooseRoute(hub.runner.manifest(), hub.paths, name);
    hub.announceBook();
    return null;
  },

  runs: (hub, _client, { step, subject }) => {
    assertCell(hub, step, subject);
    return { runs: hub.runs.of(step, subject) };
  },

  ping: () => null,
};

/** The step, if the book has it, it is as the page shows it, and it has that subject. */
function assertCell({ runner }: Hub, id: string, subject: string, digest?: string): Step {
  const step = runner.manifest().steps.find(candidate => candidate.id === id);
  if (!step) throw new Refused('step-unknown', `The book has no step ${id}.`, 'Reload the page.');
  if (digest !== undefined && step.digest !== digest) {
    throw new Refused(
      'step-changed',
      `Step ${id} has changed since this page was loaded.`,
      'Reload the page.',
    );
  }
  if (!subjectsOfStep(step, runner.plan()).includes(subject))
    throw new Refused('subject-unknown', `Step ${id} has nothing to do on ${subject}.`);
  return step;
}

/** Joining an unknown run is an error, never a start. */
function assertRun({ runner, runs }: Hub, run: string): void {
  if (!runner.cells().some(cell => cell.run === run)) runs.info(run);
}

function assertNamed({ runner }: Hub, name: string): void {
  if (!namesIn(runner.manifest()).includes(name))
    throw new Refused('step-unknown', `The book has nothing named ${name}.`, 'Reload the page.');
}

function assertBook({ runner }: Hub, digest: string): void {
  if (digest !== runner.manifest().digest)
    throw new Refused('step-changed', 'The book has changed since this page was loaded.', 'Reload the page.');
}

/** The runner still has the last good plan, but that isn't what the reader's file says. */
function assertPlan({ runner, planProblem }: Hub): void {
  if (planProblem !== undefined && runner.plan())
    throw new Refused('plan-invalid', 'The plan has a problem, so no step can run.', 'Correct the plan.');
}

function selectionOf(hub: Hub, ask: Asked<'series' | 'series.preview'>): Selection {
  assertBook(hub, ask.book);
  assertPlan(hub);
  const { what, from, to, route, stale, subjects } = ask;
  for (const name of [...what, from, to]) if (name) assertNamed(hub, name);
  return { what, from, to, route, stale, subjects };
}
