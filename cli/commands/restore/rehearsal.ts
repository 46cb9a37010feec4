/** `kfs restore rehearsal`: turns a backup into a cluster in a closed lab, and reports what came back. */
import type { Command } from 'commander';
import { discardRehearsal } from '../../../cluster/in-lab/rehearsal.ts';
import { type Backup, chooseBackup } from '../../../cluster/operate/backup/catalog.ts';
import { expectedOf } from '../../../cluster/operate/restore/expected.ts';
import { rebuild } from '../../../cluster/operate/restore/rebuild.ts';
import { forgetCluster, prepareRehearsal } from '../../../cluster/operate/restore/rehearsal.ts';
import { accessOf, BackupSource } from '../../../cluster/operate/restore/source.ts';
import { awaitWorkloads } from '../../../cluster/operate/restore/watch.ts';
import { loadPlan } from '../../../cluster/plan/load.ts';
import { globals, teller } from '../../context.ts';
import { assertFinished, operate, type ProcedureFlags, withProcedureOptions } from '../../procedure.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { printResult } from '../../terminal/result.ts';
import { whole } from '../../values.ts';
import { FROM, nameOf, warnIfIncomplete } from '../backup/session.ts';
import { reporter } from '../lab/print.ts';
import { TRUST_SOFTWARE } from './everything.ts';
import { printOutcomes } from './outcomes.ts';
import { BACKUPS_PASSPHRASE, KEYS_PASSPHRASE, type PassphraseFlags, paperOf, unlock } from './passphrases.ts';

const HELP = `
The lab can't reach your cluster, and the command only reads the backups. It
needs room for two copies of your data in the state directory, and one more for
each further machine. The exit code is 1 if a PVC or a workload is missing.`;

interface Flags extends ProcedureFlags, PassphraseFlags {
  from?: string;
  allMachines?: boolean;
  memory: number;
  keep?: boolean;
  trustSoftware?: boolean;
}

export function registerRehearsal(restore: Command): void {
  withProcedureOptions(restore.command('rehearsal'))
    .description('restore everything into an isolated lab, and report the result')
    .option(...FROM)
    .option(...BACKUPS_PASSPHRASE)
    .option(...KEYS_PASSPHRASE)
    .option(...TRUST_SOFTWARE)
    .option('--all-machines', 'as many machines as the plan has (default: one)')
    .option('--memory <MiB>', 'memory of each machine', whole(2560, 65536), 4096)
    .option('--keep', 'leave the lab running, so that you can look at your data')
    .addHelpText('after', HELP)
    .action(rehearse);
}

async function rehearse(flags: Flags, command: Command): Promise<void> {
  const real = globals(command);
  const [tell, report] = [teller(real), reporter(real.json)];
  const access = accessOf(loadPlan(real.paths.plan), real.paths);
  const ask = paperOf(flags);
  const what = (backup: Backup) => `${nameOf(backup)} in ${real.paths.rehearsal}`;
  const { source, backup, prepared } = await interruptible(async signal => {
    const own = await BackupSource.open(access, report, signal);
    const untested = () => {
      tell("the backups' passphrase comes from the state directory, so your paper isn't tested");
      return own;
    };
    const hasFile = flags.passphraseFile !== undefined || flags.backupPassphraseFile !== undefined;
    // A script that names only the file for the keys must not meet a question.
    const isScript = !process.stdin.isTTY || hasFile;
    const source =
      flags.dryRun && !hasFile ? untested() : await unlock(own, flags, ask, isScript ? untested : undefined);
    const backup = await chooseBackup(source, flags.from);
    await warnIfIncomplete(source, backup);
    if (flags.dryRun) return { source, backup };
    tell(`rehearsing ${what(backup)}`);
    const { memory, allMachines = false, trustSoftware } = flags;
    const rehearsal = { source, backup, ask, tell, report, signal, memory, allMachines, trustSoftware };
    return { source, backup, prepared: await prepareRehearsal(real.paths, rehearsal) };
  });
  if (!prepared) return printResult(real, { dryRun: true, backup }, `would rehearse ${what(backup)}`);

  const { paths, progress } = prepared;
  forgetCluster(process.env, real.paths);
  const { machines, domain } = loadPlan(paths.plan);
  const destroy = machines.map(({ name }) => name);
  const obstacle = await operate({ ...real, paths }, { ...flags, destroy, upgrades: true }, operator =>
    rebuild(operator, progress, { rehearsal: true }).run(),
  );
  const keeps = `The lab is still running. To end it: kfs --state ${paths.root} lab down`;
  if (obstacle) tell(keeps);
  assertFinished(obstacle, 'the rehearsal');
  const expected = {
    ...(await expectedOf(paths, source, backup.id)),
    onlyRegistry: `registry.${domain}:5000`,
  };
  const outcomes = await interruptible(signal => awaitWorkloads(paths, expected, { tell, signal }));
  progress.finish();
  if (flags.keep) tell(keeps);
  else await discardRehearsal(paths);
  printOutcomes(real, backup.id, outcomes);
}
