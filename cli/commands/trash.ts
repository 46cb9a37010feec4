/** `kfs trash`: lists and erases deleted volumes and namespaces. */

import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { formatSize } from '../../base/words.ts';
import { claimOf, requireTrash, type TrashContents } from '../../cluster/operate/undo/trash.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { printResult } from '../terminal/result.ts';
import { table } from '../terminal/table.ts';
import { DRY_RUN, utc } from './backup/session.ts';
import { openUndo } from './restore/undo-session.ts';

const HELP = `
Everything stays for seven days, unless Ceph runs short of space. To bring it
back, see kfs restore namespace and kfs restore claim.`;

export function register(cli: Command): void {
  const trash = cli.command('trash').addHelpText('after', HELP);
  trash
    .command('list', { isDefault: true })
    .description('list them, the oldest first')
    .action((_flags: object, command: Command) => interruptible(signal => list(command, signal)));
  trash
    .command('empty')
    .description('erase them for good, without waiting for seven days')
    .argument('<what>', "a namespace with all its deleted volumes, NAMESPACE/CLAIM, or a volume's name")
    .option(...DRY_RUN)
    .action((what: string, { dryRun = false }: { dryRun?: boolean }, command: Command) =>
      interruptible(signal => empty(what, dryRun, command, signal)),
    );
}

/** `stored` is the name on the machine. */
const entriesOf = ({ volumes, namespaces }: TrashContents) =>
  [
    ...namespaces.map(({ name, time, file }) => ({ kind: 'namespace', name, time, bytes: 0, stored: file })),
    ...volumes.map(volume => ({
      ...{ kind: 'volume', name: claimOf(volume) ?? volume.name },
      ...{ time: volume.time, bytes: volume.bytes, stored: volume.name },
    })),
  ].sort((a, b) => a.time.localeCompare(b.time));

const tableOf = (entries: ReturnType<typeof entriesOf>): string =>
  table([
    ['DELETED', 'KIND', 'NAME', 'SIZE'],
    ...entries.map(({ kind, name, time, bytes }) => [
      ...[utc(time), kind, name],
      kind === 'volume' ? formatSize(bytes) : '',
    ]),
  ]).trimEnd();

async function list(command: Command, signal: AbortSignal): Promise<void> {
  const session = openUndo(command, signal);
  const entries = entriesOf(await requireTrash(await session.trash()).contents());
  printResult(session.context, entries, entries.length > 0 ? tableOf(entries) : 'The trash is empty.');
}

async function empty(what: string, dryRun: boolean, command: Command, signal: AbortSignal): Promise<void> {
  const session = openUndo(command, signal);
  const trash = requireTrash(await session.trash());
  const entries = entriesOf(await trash.contents()).filter(({ name }) => `${name}/`.startsWith(`${what}/`));
  if (entries.length === 0)
    throw new KfsError('usage', `the trash has nothing of ${what}`, { next: 'take a name from: kfs trash' });
  if (!dryRun) await trash.erase(entries.map(({ stored }) => stored));
  const text = `${dryRun ? 'would erase' : 'erased'}:\n${tableOf(entries)}`;
  printResult(session.context, { dryRun, entries }, text);
}
