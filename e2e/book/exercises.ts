/** Slow: each exercise shows its symptom, outlasts a reboot, and has a solution that leaves the cluster well. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { compileBook } from '../../runner/book/compile.ts';
import type { Exercise } from '../../runner/book/manifest.ts';
import { CHECKOUT } from '../../runner/state.ts';
import type { Suite } from '../harness/suite.ts';
import type { BookLab } from './book-lab.ts';
import { onCluster } from './in-lab.ts';
import { until } from './trial.ts';

export const exercisesSuite: Suite = {
  name: 'exercises',
  scope: 'full',
  minutes: 80,
  about: 'each exercise breaks a healthy cluster, survives a reboot, and is solved',
  matches: filter =>
    globSync(join(CHECKOUT, 'content/docs/*/*-exercises.mdx')).some(page =>
      readFileSync(page, 'utf8').includes(`data-name="${filter}"`),
    ),
  run: onCluster('exercises', tryExercises, 'one-machine/storage'),
};

async function tryExercises(lab: BookLab): Promise<void> {
  const { filter } = lab.context;
  const { exercises = [] } = await compileBook(CHECKOUT);
  const chosen = exercises.filter(({ name }) => name === (filter ?? name));
  assert.ok(chosen.length > 0, `the book has no exercise ${filter}`);
  for (const exercise of chosen) await lab.holds(exercise.title, () => trial(lab, exercise));
}

async function trial(lab: BookLab, { name, fault, solution }: Exercise): Promise<void> {
  const { signal, output } = lab.context;
  const run = (step: string) => lab.kfs('run', step, '--record', join(output, `${step}.json`));
  const isWell = () => until(() => lab.root('kfs-status'), signal);
  await isWell();
  await run(fault);
  // An orderly shutdown would wait for the volumes that some faults have taken away.
  await lab.root('sync --file-system /');
  await lab.kfs('lab', 'power', 'n1', 'reset');
  await sleep(20_000, undefined, { signal });
  await until(() => lab.root('timeout 90 systemctl is-system-running --wait || true'), signal);
  await until(() => lab.kfs('check', fault), signal);
  assert.equal((await lab.attempt(['exercise', 'check', name])).status, 1);
  await run(solution);
  await isWell();
}
