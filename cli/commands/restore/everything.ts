/** `kfs restore workstation` and `kfs restore everything`: from an empty computer and blank machines to a cluster. */
import { type Command, Option } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { chooseBackup } from '../../../cluster/operate/backup/catalog.ts';
import { BackupPrograms } from '../../../cluster/operate/backup/programs.ts';
import { ProcedureProgress } from '../../../cluster/operate/procedure/progress.ts';
import type { Operator } from '../../../cluster/operate/procedure/run.ts';
import { clearEndedAccess } from '../../../cluster/operate/restore/access.ts';
import { expectedOf } from '../../../cluster/operate/restore/expected.ts';
import {
  forgetLoginKey,
  newTarget,
  notedTarget,
  noteTarget,
  useTarget,
} from '../../../cluster/operate/restore/new-keys.ts';
import { FILL, hasUsedOldKeys, rebuild } from '../../../cluster/operate/restore/rebuild.ts';
import { BackupSource, repositoryOf } from '../../../cluster/operate/restore/source.ts';
import { awaitWorkloads } from '../../../cluster/operate/restore/watch.ts';
import {
  assertEmpty,
  chooseForSteps,
  FILLED,
  fillWorkstation,
  VERIFIED,
} from '../../../cluster/operate/restore/workstation.ts';
import { loadPlan } from '../../../cluster/plan/load.ts';
import { ofLab } from '../../../cluster/plan/plan.ts';
import { type Globals, globals, teller } from '../../context.ts';
import {
  assertFinished,
  operate,
  type ProcedureFlags,
  printCells,
  withProcedureOptions,
} from '../../procedure.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { printResult } from '../../terminal/result.ts';
import { DRY_RUN, FROM, nameOf, warnIfIncomplete } from '../backup/session.ts';
import { reporter } from '../lab/print.ts';
import { readyLab } from '../run/lab-ready.ts';
import { printOutcomes } from './outcomes.ts';
import { BACKUPS_PASSPHRASE, KEYS_PASSPHRASE, type PassphraseFlags, paperOf, unlock } from './passphrases.ts';

const WORKSTATION_HELP = `
The repository is the plan's target, or a directory on this computer. For a REST
server, restic reads RESTIC_REST_USERNAME, RESTIC_REST_PASSWORD, and
RESTIC_CACERT from the environment.

  kfs restore workstation rest:https://attic.example.org:8000/home
  kfs restore workstation /media/backups`;

const EVERYTHING_HELP = `
First run \`kfs restore workstation\` in a new state directory, and write the new
machines into the plan. The exit code is 1 if a PVC or a workload is missing.`;

export const TRUST_SOFTWARE = [
  '--trust-software',
  "use the backups' software without verifying it (never after a theft)",
] as const;

export function registerEverything(restore: Command): void {
  restore
    .command('workstation')
    .description('fill a new state directory with the keys, the plan, and the software of a backup')
    .argument('<repository>', 'where the backups are')
    .option(...FROM)
    .option(...BACKUPS_PASSPHRASE)
    .option(...KEYS_PASSPHRASE)
    .option(...TRUST_SOFTWARE)
    .option(...DRY_RUN)
    .addHelpText('after', WORKSTATION_HELP)
    .action(workstation);
  withProcedureOptions(restore.command('everything'))
    .description('install blank machines, and give them the volumes and objects of that backup')
    .option('--destroy <machine...>', "allow the steps to erase these machines' disks (in the lab: always)")
    .option('--new-keys', 'after a theft: replace every CA and key, and the repository for backups')
    .addOption(
      new Option(
        '--new-target <target>',
        "that repository (default: the plan's target, with today's date)",
      ).implies({ newKeys: true }),
    )
    .addHelpText('after', EVERYTHING_HELP)
    .action(everything);
}

async function workstation(
  named: string,
  flags: PassphraseFlags & { from?: string; dryRun?: boolean; trustSoftware?: boolean },
  command: Command,
): Promise<void> {
  const context = globals(command);
  const { dryRun = false, trustSoftware } = flags;
  assertEmpty(context.paths);
  const repository = repositoryOf(named.trim());
  const ask = paperOf(flags);
  await interruptible(async signal => {
    const locked = await BackupSource.open({ repository }, reporter(context.json), signal);
    const source = await unlock(locked, flags, ask);
    const backup = await chooseBackup(source, flags.from);
    await warnIfIncomplete(source, backup, flags.from === undefined);
    if (dryRun) return printResult(context, { dryRun, backup }, `would use ${nameOf(backup)}`);
    const filling = { source, backup, ask, tell: teller(context), trustSoftware };
    const software = await fillWorkstation(context.paths, filling);
    const lines = [
      `restored the workstation from ${nameOf(backup)}`,
      ...(software ? [] : ['The backups have no intact software, so the next command builds it.']),
      `Write your new machines into ${context.paths.plan}. Then run: kfs restore everything`,
    ];
    printResult(context, { dryRun, backup, software }, lines.join('\n'));
  });
}

interface Flags extends ProcedureFlags {
  destroy?: string[];
  newKeys?: boolean;
  newTarget?: string;
}

async function everything(flags: Flags, command: Command): Promise<void> {
  const context = globals(command);
  const progress = new ProcedureProgress(context.paths, FILL);
  const id = progress.about;
  if (id === undefined || !progress.has(FILLED))
    throw new KfsError('refused', `no restore has begun in ${context.paths.root}`, {
      next: 'begin in a new state directory: kfs --state DIRECTORY restore workstation REPOSITORY',
    });
  const { paths } = context;
  const tell = teller(context);
  if (flags.newKeys && notedTarget(paths) === undefined && !progress.has(VERIFIED))
    throw new KfsError(
      'refused',
      `the software in ${paths.mirror} wasn't verified, and a thief may have changed it`,
      {
        next: 'begin again in a new state directory, without --trust-software: kfs --state DIRECTORY restore workstation …',
      },
    );
  const target = flags.newKeys ? newTarget(paths, flags.newTarget) : notedTarget(paths);
  const expected = () =>
    interruptible(signal => expectedOf(paths, new BackupPrograms(paths, { tell, signal }), id));
  const stageOf = (operator: Operator) => {
    if (target === undefined)
      return rebuild(operator, progress, { forgetLoginKey: () => forgetLoginKey(paths) });
    if (hasUsedOldKeys(operator, progress))
      throw new KfsError('refused', 'this restore has begun with the old keys', {
        next: 'begin again in a new state directory, with blank machines',
      });
    return rebuild(operator, progress, {
      changeTarget: () => expected().then(() => useTarget(paths, target)),
    });
  };
  if (flags.dryRun) return operate(context, flags, async one => printCells(context, stageOf(one).cells()));
  const destroy = await readyMachines(context, flags);
  const obstacle = await operate(context, { ...flags, destroy, upgrades: true }, operator => {
    const stage = stageOf(operator);
    chooseForSteps(paths, id);
    noteTarget(paths, target);
    return stage.run();
  });
  assertFinished(obstacle, 'the restore');
  const restored = await expected();
  const outcomes = await interruptible(signal => awaitWorkloads(paths, restored, { tell, signal }));
  progress.finish();
  noteTarget(paths, undefined);
  chooseForSteps(paths, undefined);
  printOutcomes(context, id, outcomes);
  for (const line of await clearEndedAccess(paths)) tell(line);
  if (target)
    tell(
      `Backups now go to ${target}. Write that on the paper with your new passphrase. Then change the passwords in your Secrets.`,
    );
}

/** Resolves with the machines whose disks may be erased, which must be all. */
async function readyMachines(context: Globals, flags: Flags): Promise<string[]> {
  const plan = loadPlan(context.paths.plan);
  const destroy = plan.machines.map(({ name }) => name);
  if (ofLab(plan)) await readyLab(context);
  else if (!destroy.every(name => flags.destroy?.includes(name)))
    throw new KfsError(
      'confirmation-missing',
      'this erases the system disk and the data disks of each machine',
      {
        next: `to allow that, add: --destroy ${destroy.join(' ')}`,
      },
    );
  return destroy;
}
