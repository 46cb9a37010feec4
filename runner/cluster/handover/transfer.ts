/** Hands plan, keys, and progress to the cluster, which then installs machines by itself, and takes them back. */
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, renameSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { KfsError } from '../../../base/errors.ts';
import { parseSums } from '../../../software/sums.ts';
import { handedOverSince, markHandedOver, markTakenBack } from '../../journal/handover.ts';
import { takeOwnership } from '../../journal/owner.ts';
import { adviceOnBackup } from '../../pki/unsaved.ts';
import { loadPlan } from '../../plan/load.ts';
import { renderState } from '../../plan/render.ts';
import { relocate } from '../../state/relocate.ts';
import type { StatePaths } from '../../state.ts';
import { BOOK_FOLDER } from '../../state.ts';
import { bundles, copyState, INDEX, SHARED, STATE } from './bundles.ts';
import { deliver, hasArrived } from './deliver.ts';
import { anyControl, atAll, TARGET, untilServed } from './in-cluster.ts';

/** Which machines are armed, and which have their config. */
const ARMINGS = join('os', 'install');

export async function handOver(paths: StatePaths, tell: (line: string) => void): Promise<void> {
  const owner = takeOwnership(paths.journal);
  try {
    const machine = await anyControl(paths);
    await machine.run(`sudo install --directory --mode=0700 ${SHARED}`);
    const there = parseSums(await machine.run(`sudo cat ${SHARED}/mirror/${INDEX} 2>/dev/null || true`));
    for (const bundle of await bundles(paths, there)) {
      if (await hasArrived(machine, bundle)) continue;
      tell(`sending ${bundle.what} to the cluster`);
      await deliver(machine, bundle);
    }
    tell('sending the plan, the keys, and the progress');
    foldIntoOneFile(paths.journal);
    const since = new Date();
    const old = STATE.map(name => `${SHARED}/${name}`).join(' ');
    await withDraft(paths, async draft => {
      const sent = await copyState(paths.root, draft);
      await machine.send(
        [`--directory=${draft}`, ...sent],
        `sudo rm -rf ${old} && sudo tar --extract --no-same-owner --directory=${SHARED}`,
      );
    });
    markHandedOver(paths.journal, since);
  } finally {
    owner.release();
  }
  await atAll(paths, `sudo systemctl try-restart ${TARGET}`);
  tell('starting the services there');
  await untilServed(paths);
  tell('The cluster installs new machines now. When you are back: kfs install back');
}

export async function takeBack(paths: StatePaths, tell: (line: string) => void): Promise<void> {
  const since = handedOverSince(paths.journal);
  if (since === undefined)
    throw new KfsError('refused', 'your plan and your progress are here, so there is nothing to take back');
  let ownPlan: string | undefined;
  const machine = await anyControl(paths);
  // Without the plan there, no service starts again.
  await machine.run(`sudo mv ${SHARED}/cluster.yaml ${SHARED}/cluster.taken 2>/dev/null || true`);
  await atAll(paths, `sudo systemctl try-restart ${TARGET}`);
  await withDraft(paths, async draft => {
    await machine.fetch(
      `sudo tar --create --directory=${SHARED} --exclude='journal/owner.*' --exclude='ssh/to-*' --transform=s/^cluster.taken/cluster.yaml/ cluster.taken ssh pki os journal`,
      draft,
    );
    foldIntoOneFile(join(draft, 'journal', 'journal.sqlite'));
    await relocate([draft], { [SHARED]: paths.root });
    ownPlan = copyIfChanged(paths.plan, since);
    putBack(draft, paths);
    markTakenBack(paths.journal);
  });
  // The cluster's settings for ssh don't know the way into a lab.
  renderState(loadPlan(paths.plan), paths, { checkout: BOOK_FOLDER });
  tell('Your plan, keys, and progress are here again.');
  if (ownPlan) tell(`You changed your plan while the cluster had it. Your version is in ${ownPlan}.`);
  const advice = adviceOnBackup(paths);
  if (advice) tell(advice);
}

/** A folder in the state directory, where only its owner can read, for as long as `work` takes. */
async function withDraft({ root }: StatePaths, work: (draft: string) => Promise<void>): Promise<void> {
  const draft = mkdtempSync(join(root, '.away-'));
  try {
    await work(draft);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
}

/** The cluster's plan replaces the one here. Whoever edited this one meanwhile finds it beside the other. */
export function copyIfChanged(plan: string, since: string): string | undefined {
  if (statSync(plan).mtimeMs <= Date.parse(since)) return undefined;
  const copy = `${plan}.mine`;
  copyFileSync(plan, copy);
  return copy;
}

/**
 * File by file: what never left, such as the root's key, stays. Except for the list of armed machines: one that was
 * installed there is no longer in it.
 */
export function putBack(from: string, { root }: StatePaths): void {
  const move = (folder: string): void => {
    for (const entry of readdirSync(join(from, folder), { withFileTypes: true })) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) {
        mkdirSync(join(root, path), { recursive: true, mode: 0o700 });
        move(path);
      } else renameSync(join(from, path), join(root, path));
    }
  };
  rmSync(join(root, ARMINGS), { recursive: true, force: true });
  // The journal's own log belongs to the old file.
  for (const end of ['-wal', '-shm']) rmSync(join(root, 'journal', `journal.sqlite${end}`), { force: true });
  move('.');
}

/** All of a journal in its main file, whatever was in its log. */
function foldIntoOneFile(journalFile: string): void {
  const db = new DatabaseSync(journalFile);
  try {
    db.exec('PRAGMA wal_checkpoint(TRUNCATE)');
  } finally {
    db.close();
  }
}
