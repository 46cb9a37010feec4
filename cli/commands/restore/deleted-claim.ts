/** The part of `kfs restore claim` that asks the cluster before the backups. */
import type { Command } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import {
  assertReplaceable,
  awaitTrashing,
  findDeleted,
  undelete,
} from '../../../cluster/operate/undo/bind.ts';
import { CLAIM, type KubeObject, RESTORED_FROM } from '../../../cluster/operate/undo/objects.ts';
import { requireTrash } from '../../../cluster/operate/undo/trash.ts';
import { printResult } from '../../terminal/result.ts';
import type { BackupFlags } from '../backup/session.ts';
import { openUndo, partsOf } from './undo-session.ts';

export interface ClaimFlags extends BackupFlags {
  replace?: boolean;
  size?: string;
}

const DAY_MS = 86_400_000;

/** Repeating the command mustn't replace that volume with last night's. */
const isJustBack = ({ metadata }: KubeObject): boolean =>
  metadata.annotations?.[RESTORED_FROM] === 'trash' &&
  Date.now() - Date.parse(metadata.creationTimestamp!) < DAY_MS;

/** Resolves with false if the PVC is to come from a backup. */
export async function restoreDeleted(
  full: string,
  { from, dryRun = false, replace, size }: ClaimFlags,
  command: Command,
  signal: AbortSignal,
): Promise<boolean> {
  const isAsked = from === 'trash';
  const absent = new KfsError('usage', `the trash has no volume of ${full}`, {
    next: 'kfs trash lists its volumes',
  });
  const parts = partsOf(full);
  if (!parts && isAsked) throw absent;
  if (!parts) return false;
  const [namespace, name] = parts;
  const session = openUndo(command, signal);
  const trash = (from === undefined || isAsked) && (await session.trash());
  if (isAsked) requireTrash(trash || undefined);
  if (!trash) return false;

  const api = session.api(namespace);
  await api.assertExists();
  const target = replace ? name : `${name}-restored`;
  await awaitTrashing(api, name);
  const note = await findDeleted(api, await trash.contents(), name, target);
  if (!note && isAsked) throw absent;
  const now = isAsked ? undefined : await api.find(CLAIM, name);
  if (now && replace && isJustBack(now))
    throw new KfsError('refused', `${full} has come back from the trash already`, {
      next: 'to roll it back to a backup, add --from latest',
    });
  if (!note) return false;
  if (now) {
    session.tell(`The trash has an earlier volume of ${full}. To take that instead, add --from trash.`);
    return false;
  }
  if (size)
    throw new KfsError('usage', 'a volume from the trash keeps its size', {
      next: 'leave out --size, or name a backup with --from',
    });
  if (await api.find(CLAIM, target)) await assertReplaceable(api, name, target);
  if (!dryRun) {
    if (replace) await session.suspendFluxFor(namespace);
    await undelete(api, trash, note, target);
  }
  const to = `${namespace}/${target}`;
  const text = `${dryRun ? 'would restore' : 'restored'} ${full} as ${to} from the trash`;
  printResult(session.context, { dryRun, trash: note.name, claim: full, to }, text);
  return true;
}
