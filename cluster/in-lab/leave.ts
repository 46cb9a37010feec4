/** Frees a lab's state directory for real machines. Nothing is deleted. */
import { existsSync, mkdirSync, realpathSync, renameSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import type { Lock } from '../../base/lock.ts';
import { Lab, labExists } from '../../lab/lab.ts';
import { lockJournal } from '../../runner/journal/owner.ts';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { ofLab } from '../plan/plan.ts';
import { looksLikeLab, machinesOf, validPlanAt } from '../state/machines.ts';
import { relocate } from '../state/relocate.ts';
import { stateWithDisks } from './state.ts';

/** The built pages belong to no cluster, and take minutes to build again. */
const PAGES = 'site';

type Tell = (line: string) => void;

/** What of a lab is in the way of a plan for real machines. A plan that `--plan` names is the reader's affair. */
export function labInTheWay(paths: StatePaths): 'keys' | 'plan' | undefined {
  if (paths.plan !== statePaths(paths.root).plan) return undefined;
  const machines = machinesOf(paths);
  if (machines ? machines === 'lab' : looksLikeLab(paths)) return 'keys';
  return ofLab(validPlanAt(paths.plan) ?? null) ? 'plan' : undefined;
}

const hold = ({ journal }: StatePaths): Lock =>
  lockJournal(journal, 'end that runner, such as kfs start, and run: kfs plan init');

/** Lets a command refuse before it asks its questions. */
export function assertCanLeave(paths: StatePaths): void {
  if (labInTheWay(paths) === 'keys') hold(paths).release();
}

export async function leaveLab(paths: StatePaths, tell: Tell): Promise<void> {
  const inTheWay = labInTheWay(paths);
  if (inTheWay === 'keys') await moveDirectory(paths, tell);
  else if (inTheWay === 'plan') await movePlan(paths, tell);
}

/** The lab has no keys that real machines could inherit, so the reader's progress stays, and so may `kfs start`. */
async function movePlan(paths: StatePaths, tell: Tell): Promise<void> {
  await stopLab(paths, tell);
  const aside = unusedName(join(paths.root, 'cluster-lab'), '.yaml');
  renameSync(paths.plan, aside);
  tell(`The lab's plan is in ${aside} now. To delete its disks: kfs lab down --erase`);
}

/** One rename moves everything, so an interruption leaves the directory either the lab's or empty. */
async function moveDirectory(paths: StatePaths, tell: Tell): Promise<void> {
  using _owner = hold(paths);
  await stopLab(paths, tell);
  const real = realpathSync(paths.root);
  const aside = unusedName(`${real}-lab`);
  // First, because the lab's kubectl must never name a directory that has a real cluster's keys.
  const { saves, servers, spec, sshConfig, connect } = new Lab(paths.lab).paths;
  const scripts = [...stateWithDisks(paths), saves, servers, spec, sshConfig, connect].filter(
    path => ![dirname(paths.journal), join(paths.root, PAGES)].includes(path) && existsSync(path),
  );
  await relocate(scripts, { [paths.root]: aside, [real]: aside });
  try {
    renameSync(real, aside);
  } catch (cause) {
    await relocate(scripts, { [aside]: paths.root });
    throw new KfsError('state-broken', `can't move the lab to ${aside}: ${(cause as Error).message}`, {
      next: 'give your own machines another state directory: kfs --state DIR plan init',
      cause,
    });
  }
  mkdirSync(real, { mode: 0o700 });
  if (existsSync(join(aside, PAGES))) renameSync(join(aside, PAGES), join(real, PAGES));
  tell(
    `The lab and its keys are in ${aside} now. Delete that directory, or use it: kfs --state ${aside} start`,
  );
}

async function stopLab(paths: StatePaths, tell: Tell): Promise<void> {
  if (!labExists(paths.lab)) return;
  const lab = new Lab(paths.lab);
  if ((await lab.status()).up) tell('stopping the lab');
  await lab.down();
}

function unusedName(stem: string, extension = ''): string {
  let name = stem + extension;
  for (let number = 2; existsSync(name); number++) name = `${stem}-${number}${extension}`;
  return name;
}
