/** `kfs stop`: ends steps that go on, whoever began them: a `kfs run` that was left, the page, another terminal. */

import { setTimeout as sleep } from 'node:timers/promises';
import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { assertKnown } from '../../cluster/operate/open.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { planIfValid } from '../../runner/control/open.ts';
import type { Outcome } from '../../runner/events.ts';
import { machineNamed } from '../../runner/machine/named.ts';
import { endOf, type LeftRun, leftRuns } from '../../runner/run/cells/left.ts';
import type { Runner } from '../../runner/run/runner.ts';
import { type Globals, globals, paint } from '../context.ts';
import { EXIT } from '../exit.ts';
import { assertMachines } from '../machine-words.ts';
import { rulesOf } from '../open-book.ts';
import { printResult } from '../terminal/result.ts';
import { repeatable } from '../values.ts';

const HELP = `
Name step ids, pages, chapters (one-machine/etcd), or parts. Without a name, the
command stops all running steps.

  kfs stop                          stop all running steps
  kfs stop etcd-start               stop this step on all machines
  kfs stop node-kubelet --on n2     stop it on n2 only
  kfs stop --force                  kill all running steps at once

A step gets SIGTERM and has five seconds to clean up. Then the runner kills what
is left of the step, with everything that the step has started. You can run the
step again.

Exit codes:
  0    none of the steps that you named is running any more
  1    a step couldn't be ended
  2    there's no such machine
  3    the command couldn't begin, or the book has nothing of that name`;

/** The longest that an end may take to be recorded, milliseconds: SIGTERM, SIGKILL, and a busy host. */
const PATIENCE_MS = 30_000;
/** A busy supervisor can miss the request. By this time, one that has heard it has killed the step. */
const REPEAT_MS = 7000;
/** Whoever only ends things needs no book, but for the names that aren't running. */
const NO_BOOK: Manifest = {
  format: 1,
  parts: [],
  chapters: [],
  steps: [],
  hooks: {},
  health: [],
  digest: '',
};

interface Stopped extends Omit<LeftRun, 'onHost' | 'page' | 'chapter'> {
  /** `running` where it could not be ended. */
  outcome: Outcome | 'running';
  reason: string;
}

export function register(cli: Command): void {
  cli
    .command('stop')
    .argument('[what...]', 'steps, pages, chapters, or parts (default: all running steps)')
    .option('--on <machine>', 'only on this machine (or workstation), repeatable', repeatable)
    .option('--force', 'kill the steps at once, without time to clean up')
    .addHelpText('after', HELP)
    .action(async (what: string[], flags: { on?: string[]; force?: boolean }, command: Command) => {
      process.exitCode = await stop(what, flags, globals(command));
    });
}

async function stop(
  what: string[],
  { on, force = false }: { on?: string[]; force?: boolean },
  context: Globals,
): Promise<number> {
  const isMeant = (run: LeftRun) =>
    (what.length === 0 || namesOf(run).some(name => what.includes(name))) &&
    (!on || on.includes(run.subject));
  const all = leftRuns(context.paths);
  await refuseUnknown(what, on ?? [], all, context);
  const runs = all.filter(isMeant);
  await using runner = runs.length > 0 ? await ownRunner(context) : undefined;
  void runner?.resume();
  const ended = await Promise.all(runs.map(run => end(run, force, context, runner)));
  printResult(context, ended, inWords(ended, all), 2);
  return ended.every(({ outcome }) => outcome !== 'running') ? EXIT.ok : EXIT.failed;
}

/** What a run can be named by. */
const namesOf = ({ step, page, chapter }: LeftRun): string[] => [step, page, chapter, chapter.split('/')[0]!];

/** A mistyped name would end nothing, and look like success. The book and the plan may have lost what still runs. */
async function refuseUnknown(what: string[], on: string[], all: LeftRun[], context: Globals): Promise<void> {
  const plan = planIfValid(rulesOf(context), context.paths);
  const machines = on.filter(name => !all.some(({ subject }) => subject === name));
  if (plan !== undefined) assertMachines({ manifest: NO_BOOK, plan }, machines);
  const names = what.filter(name => !all.some(run => namesOf(run).includes(name)));
  if (names.length === 0) return;
  const { compileBook } = await import('../../runner/book/compile.ts');
  // A mistake in the book must not keep anybody from ending a step.
  const manifest = await compileBook(context.book).catch(() => null);
  if (manifest) assertKnown(manifest, names);
}

/** To record how they end; undefined where another process does that. */
async function ownRunner(context: Globals): Promise<Runner | undefined> {
  const { createRunner } = await import('../../runner/run/engine.ts');
  const { paths } = context;
  const rules = rulesOf(context);
  try {
    return await createRunner({ rules, manifest: NO_BOOK, plan: rules.load(paths), paths });
  } catch (error) {
    if (!(error instanceof KfsError) || error.code !== 'state-busy') throw error;
    const { attach } = await import('../../runner/control/attached.ts');
    return attach(NO_BOOK, paths, rules, () => planIfValid(rules, paths));
  }
}

async function end(run: LeftRun, force: boolean, context: Globals, runner?: Runner): Promise<Stopped> {
  const { onHost, page: _page, chapter: _chapter, ...told } = run;
  try {
    if (!onHost && !runner)
      throw new Error('another kfs process is running its check or waiting for you, so stop the step there');
    const deadline = Date.now() + PATIENCE_MS;
    for (let askAt = 0; Date.now() < deadline; ) {
      const ended = endOf(context.paths, run.run);
      if (ended) return { ...told, outcome: ended.outcome, reason: ended.reason };
      if (!onHost)
        await runner?.stop(run.run, force).catch(() => {}); // not joined yet, or over
      else if (Date.now() >= askAt) {
        await signal(run, force, context);
        askAt = Date.now() + REPEAT_MS;
      }
      await sleep(200);
    }
    throw new Error(`the step didn't end within ${PATIENCE_MS / 1000} s`);
  } catch (error) {
    return { ...told, outcome: 'running', reason: error instanceof Error ? error.message : String(error) };
  }
}

async function signal({ run, host }: LeftRun, force: boolean, at: Globals): Promise<void> {
  const machine = machineNamed(host, { ...at.paths, sshConfig: rulesOf(at).sshConfig(at.paths) });
  try {
    await machine.stop(run, force);
  } catch (error) {
    // Gone from its host: its runner finds that out, and records it.
    if (!(error instanceof KfsError && error.code === 'interrupted')) throw error;
  } finally {
    await machine.close();
  }
}

function inWords(ended: Stopped[], all: LeftRun[]): string | string[] {
  if (ended.length > 0)
    return ended.map(({ step, subject, outcome, reason }) => {
      const mark = outcome === 'running' ? paint('red', '✘') : paint('yellow', '■');
      return `${mark} ${step}  ${paint('cyan', subject)}  ${outcome}: ${reason}`;
    });
  const others = all.map(({ step, subject }) => `${step} (${subject})`).join(', ');
  return others ? `none of these steps is running. Running now: ${others}` : 'no step is running';
}
