/** Slow: each exercise shows its symptom, outlasts a reboot, and has a solution that leaves the cluster well. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { compileBook } from '../../runner/book/compile.ts';
import type { Exercise } from '../../runner/book/manifest.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import type { Counts, Suite, SuiteContext } from '../harness/suite.ts';
import { asRoot } from './as-root.ts';
import { untilFailure } from './book-run.ts';
import { onCluster } from './cluster.ts';
import { holds, until } from './trial.ts';

type Context = Pick<SuiteContext, 'signal' | 'output' | 'filter'>;

export const exercisesSuite: Suite = {
  name: 'exercises',
  scope: 'full',
  minutes: 80,
  about: 'each exercise breaks a healthy cluster, survives a reboot, and is solved',
  matches: filter =>
    globSync(join(CHECKOUT, 'content/docs/*/*-exercises.mdx')).some(page =>
      readFileSync(page, 'utf8').includes(`data-name="${filter}"`),
    ),
  run: onCluster(
    'exercises',
    (state, context) => [() => tryExercises(state, context)],
    'one-machine/storage',
  ),
};

export async function tryExercises(state: string, context: Context): Promise<Counts> {
  const { exercises = [] } = await compileBook(CHECKOUT);
  const chosen = exercises.filter(({ name }) => name === (context.filter ?? name));
  assert.ok(chosen.length > 0, `the book has no exercise ${context.filter}`);
  return untilFailure(
    chosen.map(one => () => holds(one.title, context.signal, () => trial(state, one, context))),
  );
}

async function trial(state: string, { name, fault, solution }: Exercise, { signal, output }: Context) {
  const kfs = (...args: string[]) =>
    execa(join(CHECKOUT, 'kfs'), ['--state', state, ...args], { cancelSignal: signal });
  const run = (step: string) => kfs('run', step, '--record', join(output, `${step}.json`));
  const root = (script: string) => asRoot(statePaths(state).sshConfig, 'n1', script);
  const isWell = () => until(() => root('kfs-status'), signal);
  await isWell();
  await run(fault);
  // An orderly shutdown would wait for the volumes that some faults have taken away.
  await root('sync --file-system /');
  await kfs('lab', 'power', 'n1', 'reset');
  await sleep(20_000, undefined, { signal });
  await until(() => root('timeout 90 systemctl is-system-running --wait || true'), signal);
  await until(() => kfs('check', fault), signal);
  await assert.rejects(kfs('exercise', 'check', name), { exitCode: 1 });
  await run(solution);
  await isWell();
  return [];
}
