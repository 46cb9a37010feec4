/** `kfs restore namespace`: brings a deleted namespace back with its objects and volumes. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { Command } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { count } from '../../../base/words.ts';
import { backupsOver } from '../../../cluster/operate/undo/backups.ts';
import {
  assertPossible,
  type Means,
  type NamespacePlan,
  planNamespace,
  restoreNamespace,
} from '../../../cluster/operate/undo/namespace.ts';
import { keyOf } from '../../../cluster/operate/undo/objects.ts';
import { claimOf, requireTrash } from '../../../cluster/operate/undo/trash.ts';
import type { VolumePlan } from '../../../cluster/operate/undo/volumes.ts';
import { DOOR, siteNamespaces } from '../../../cluster/plan/sites.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { printResult } from '../../terminal/result.ts';
import { table } from '../../terminal/table.ts';
import { type BackupFlags, DRY_RUN, nameOf, utc } from '../backup/session.ts';
import { namespaceName, openUndo } from './undo-session.ts';

const HELP = `
The objects come from the trash, or else from the newest snapshot of etcd or
backup that has them. Each volume comes from the trash, or else from a backup.
The command only adds what is missing, so you can repeat it.`;

interface Flags extends BackupFlags {
  allowEmpty?: boolean;
}

export function registerNamespace(restore: Command): void {
  restore
    .command('namespace')
    .description('bring a deleted namespace back, with its objects, Secrets, databases, and volumes')
    .argument('<name>', 'of the namespace', namespaceName)
    .option('--from <id>', 'take the objects from this copy in the trash, snapshot of etcd, or backup')
    .option('--allow-empty', 'give a PVC an empty volume if its data is lost')
    .option(...DRY_RUN)
    .addHelpText('after', HELP)
    .action((name: string, flags: Flags, command: Command) =>
      interruptible(signal => run(name, flags, command, signal)),
    );
}

async function run(name: string, flags: Flags, command: Command, signal: AbortSignal): Promise<void> {
  const { dryRun = false, allowEmpty = false } = flags;
  const session = openUndo(command, signal);
  const { context, tell } = session;
  const hasBackups = session.plan.backup && existsSync(join(context.paths.bin, 'backup-machine'));
  const programs = hasBackups ? session.programs() : undefined;
  const means: Means = {
    api: session.api(name),
    trash: requireTrash(await session.trash()),
    backups: programs && backupsOver(programs),
    labels: siteNamespaces(session.plan).includes(name) ? { [DOOR]: 'open' } : {},
  };
  const plan = await planNamespace(means, flags.from);
  tell(planText(name, plan));
  assertPossible(plan, allowEmpty);
  if (plan.volumes.some(({ from }) => from === 'backup')) programs!.locate(['restore-claim']);
  const summary = summaryOf(plan);
  if (dryRun) return printResult(context, { dryRun, ...summary }, 'Nothing has changed.');
  if (plan.present && plan.missing.length > 0 && process.stdin.isTTY && !context.json) await confirm(name);
  if (plan.stopsFlux) await session.suspendFluxFor(name);
  const problems = await restoreNamespace(means, plan);
  if (problems.length > 0)
    throw new KfsError('step-failed', `${name} isn't back whole:\n  ${problems.join('\n  ')}`, {
      next: `see kubectl get events --namespace=${name}, correct the cause, and run the same command again`,
    });
  printResult(context, { dryRun, ...summary }, `restored the namespace ${name}`);
}

/** In a namespace that is in use, an object may be missing on purpose. */
async function confirm(name: string): Promise<void> {
  const prompts = await import('@inquirer/prompts');
  if (!(await prompts.confirm({ message: `${name} exists. Add these objects to it?` }).catch(() => false)))
    throw new KfsError('interrupted', 'nothing has changed');
}

const ORIGINS = {
  present: 'exists already',
  conflict: 'EXISTS WITH ANOTHER VOLUME',
  trash: 'from the trash',
  kept: 'its volume was retained',
  empty: 'empty, because it was never bound, or excluded from backups',
  nowhere: 'LOST',
};

const originText = (plan: VolumePlan): string =>
  plan.from === 'backup' ? `from ${nameOf(plan.backup)}` : ORIGINS[plan.from];

function planText(name: string, { source, wanted, missing, volumes, losses, others }: NamespacePlan): string {
  const kinds = [...Map.groupBy(missing, ({ kind }) => kind)].map(([kind, objects]) => [
    `  ${kind}`,
    objects.map(({ metadata }) => metadata.name).join(', '),
  ]);
  const existing = wanted.length - missing.length;
  return [
    `\n${name} as it was at ${utc(source.time)}:\n`,
    table([...volumes.map(volume => [`  PVC ${volume.name}`, originText(volume)]), ...kinds]),
    existing > 0 ? `${count(existing, 'existing object')} won't change.\n` : '',
    ...losses.map(loss => `Not restored: ${loss}.\n`),
    ...others.map(
      other =>
        `The trash also has ${claimOf(other)}, of ${utc(other.time)}. To get it, name an older copy with --from, or use kfs restore claim.\n`,
    ),
  ].join('');
}

/** Only names, because the objects include Secrets. */
const summaryOf = ({ source: { kind, id, time }, missing, volumes, losses }: NamespacePlan) => ({
  source: { kind, id, time },
  objects: missing.map(keyOf),
  volumes: volumes.map(plan => ({
    ...{ claim: plan.name, from: plan.from },
    ...(plan.from === 'backup' && { backup: plan.backup.id }),
  })),
  losses,
});
