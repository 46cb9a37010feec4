/**
 * Hands plan, keys, and progress to the cluster, which then installs machines by itself, and takes them back.
 *
 * In both directions, the order is the same: one side stops writing, the copy is verified and flushed, the journal's mark
 * changes, and only then does the other side begin. So `kfs install back` recovers from an interruption at any point.
 */

import { globSync, mkdirSync, mkdtempDisposableSync, readdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { KfsError } from '../../../base/errors.ts';
import { flush } from '../../../base/replace-file.ts';
import {
  assertHere,
  handedOverSince,
  markHandedOver,
  markTakenBack,
  WITHOUT_CLUSTER,
} from '../../../runner/journal/handover.ts';
import { lockJournal } from '../../../runner/journal/owner.ts';
import { journalError } from '../../../runner/journal/sqlite-error.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { parseSums } from '../../../software/sums.ts';
import { repairRewrittenJournal } from '../../migrations/handover.ts';
import { adviceOnBackup } from '../../pki/unsaved.ts';
import { loadPlan } from '../../plan/load.ts';
import { withPlanLock } from '../../plan/lock.ts';
import { renderState } from '../../plan/render.ts';
import { relocate } from '../../state/relocate.ts';
import { bundles, INDEX, SHARED } from './bundles.ts';
import { ClusterCopy } from './cluster-copy.ts';
import { deliver, hasArrived } from './deliver.ts';
import { tryToStopServices, untilServed } from './in-cluster.ts';
import { merge } from './merge.ts';
import {
  copyState,
  hasReceipt,
  readReceipt,
  removeReceipt,
  stateChecksums,
  writeReceipt,
} from './state-files.ts';
import { assertSound } from './verify.ts';

type Tell = (line: string) => void;

export async function handOver(paths: StatePaths, tell: Tell, bundlesFor = bundles): Promise<void> {
  // Before the lock, which would create a mistyped state directory.
  loadPlan(paths.plan);
  await asOnlyWriter(paths, async () => {
    assertHere(paths.journal);
    const cluster = await ClusterCopy.connect(paths);
    await collectLeftovers(cluster, paths, tell);
    const { machine } = cluster;
    const there = parseSums(await machine.run(`sudo cat ${SHARED}/mirror/${INDEX} 2>/dev/null || true`));
    for (const bundle of await bundlesFor(paths, there)) {
      if (await hasArrived(machine, bundle)) continue;
      tell(`sending ${bundle.what} to the cluster`);
      await deliver(machine, bundle);
    }
    tell('sending the plan, the keys, and the progress');
    await sendState(cluster, paths);
    tell('starting the services there');
    await cluster.activate().catch(error => {
      throw withAdvice(error, () => 'run kfs install back, and then kfs install away again');
    });
  });
  await untilServed(paths);
  tell('The cluster installs new machines now. When you are back: kfs install back');
}

async function sendState(cluster: ClusterCopy, paths: StatePaths): Promise<void> {
  const since = new Date();
  const checksums = stateChecksums(paths);
  writeReceipt(paths, { since: since.toISOString(), checksums });
  await withDraft(paths, async draft => {
    await copyState(paths, draft);
    await cluster.store(draft);
  });
  withPlanLock(paths.plan, () => {
    if (!isDeepStrictEqual(checksums, stateChecksums(paths)))
      throw new KfsError('state-busy', 'the plan, a key, or an arming has changed while it was being sent', {
        next: 'run kfs install away again',
      });
    markHandedOver(paths.journal, since);
  });
}

export async function takeBack(paths: StatePaths, tell: Tell): Promise<void> {
  assertClusterHasCopy(paths);
  await asOnlyWriter(paths, async () => {
    const since = handedOverSince(paths.journal);
    if (since === undefined) return collectLeftovers(await ClusterCopy.connect(paths), paths, tell);
    tell(`contacting the cluster (if Ceph is down, press Ctrl-C and run ${WITHOUT_CLUSTER})`);
    const cluster = await receiveState(paths, since, tell).catch(error => {
      const wayOut = `continue with the local copy: ${WITHOUT_CLUSTER}`;
      throw withAdvice(error, next => (next ? `${next}. Or ${wayOut}` : wayOut));
    });
    await cluster.remove().catch(error => {
      throw withAdvice(
        error,
        () =>
          'you can run steps again, but the cluster still has your keys. To delete them there: kfs install back',
      );
    });
    removeReceipt(paths);
  });
  tell('Your keys are no longer on the shared file system.');
}

async function receiveState(paths: StatePaths, since: string, tell: Tell): Promise<ClusterCopy> {
  const receipt = readReceipt(paths, since);
  const cluster = await ClusterCopy.connect(paths);
  const archive = newArchive(paths);
  const { ownKeys, ownPlan } = await withDraft(paths, async draft => {
    await cluster.withdraw(draft);
    await relocate([draft], { [SHARED]: paths.root });
    if (!receipt.checksums) repairRewrittenJournal(draft, paths);
    assertSound(draft, paths);
    return withPlanLock(paths.plan, () => merge(draft, paths, receipt, archive));
  });
  renderState(loadPlan(paths.plan), paths);
  endHandover(paths, since);
  tell(
    `Your plan, keys, and progress are here again. The files that they replace are in ${archive}/workstation.`,
  );
  if (ownPlan) tell(`You changed your plan while the cluster had it. Your version is in ${ownPlan}.`);
  if (ownKeys.length > 0)
    tell(
      `You changed or deleted these files meanwhile, and they stay so: ${ownKeys.join(', ')}. The cluster's versions are in ${archive}/cluster.`,
    );
  const advice = adviceOnBackup(paths);
  if (advice) tell(advice);
  return cluster;
}

/** Goes on with the state as it was handed over. This needs neither Ceph nor any machine. */
export async function takeBackWithoutCluster(paths: StatePaths, tell: Tell): Promise<void> {
  assertClusterHasCopy(paths);
  await asOnlyWriter(paths, async () => {
    const since = handedOverSince(paths.journal);
    if (since === undefined) return;
    // The cluster may have installed these machines, and installing or joining them again would erase them.
    for (const name of ['armed', 'handed', 'welcome.json'])
      rmSync(join(paths.install, name), { recursive: true, force: true });
    endHandover(paths, since);
  });
  tell(
    'You can run steps again. Whatever the cluster did meanwhile is missing here, and no machine is armed or welcome.',
  );
  tell(
    'As soon as Ceph works, run kfs install back again. Until then, the cluster has your keys and may install machines.',
  );
  await tryToStopServices(paths);
}

function assertClusterHasCopy(paths: StatePaths): void {
  if (handedOverSince(paths.journal) === undefined && !hasReceipt(paths))
    throw new KfsError('refused', 'your plan and your progress are here, so there is nothing to take back');
}

function endHandover(paths: StatePaths, since: string): void {
  if (!hasReceipt(paths)) writeReceipt(paths, { since });
  markTakenBack(paths.journal);
}

/** Moves a copy that no longer counts from the cluster to an archive. It may have keys that exist nowhere else. */
async function collectLeftovers(cluster: ClusterCopy, paths: StatePaths, tell: Tell): Promise<void> {
  if (await cluster.exists()) {
    const archive = newArchive(paths);
    await withDraft(paths, async draft => {
      await cluster.withdraw(draft);
      mkdirSync(archive, { recursive: true, mode: 0o700 });
      renameSync(draft, join(archive, 'cluster'));
    });
    for (const entry of readdirSync(archive, { recursive: true, withFileTypes: true }))
      if (entry.isFile() || entry.isDirectory()) flush(join(entry.parentPath, entry.name));
    for (const directory of [archive, dirname(archive), paths.root]) flush(directory);
    tell(`The cluster still had a copy of your plan, keys, and progress. It's in ${archive}/cluster now.`);
  }
  await cluster.remove();
  removeReceipt(paths);
}

const newArchive = ({ root }: StatePaths): string =>
  join(root, 'before-back', new Date().toISOString().replaceAll(':', '-'));

async function asOnlyWriter(paths: StatePaths, work: () => Promise<void>): Promise<void> {
  using _owner = lockJournal(paths.journal, 'end that runner, such as kfs start, and run this command again');
  try {
    // A command that was killed leaves its draft behind, with keys in it.
    for (const draft of globSync('.away-*', { cwd: paths.root }))
      rmSync(join(paths.root, draft), { recursive: true });
    await work();
  } catch (error) {
    throw journalError(error, paths.root);
  }
}

/** A folder in the state directory, where only its owner can read, for as long as `work` takes. */
async function withDraft<T>({ root }: StatePaths, work: (draft: string) => Promise<T>): Promise<T> {
  using draft = mkdtempDisposableSync(join(root, '.away-'));
  return await work(draft.path);
}

function withAdvice(error: unknown, advise: (former?: string) => string): unknown {
  if (!(error instanceof KfsError)) return error;
  return new KfsError(error.code, error.message, {
    place: error.place,
    next: advise(error.next),
    cause: error,
  });
}
