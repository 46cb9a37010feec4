/** `kfs replace`: a new data disk in the place of a dead one, or a new login key. */
import type { Command } from 'commander';
import { KfsError, notAmong } from '../../base/errors.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { subjectsOf } from '../../cluster/plan/plan.ts';
import { globals } from '../context.ts';
import { type ProcedureFlags, runCommand, withProcedureOptions } from '../procedure.ts';

const HELP = `
First swap the disk, and write its name into the plan. The command erases each
data disk of that machine that Ceph doesn't know, and leaves the others alone.

  kfs replace disk n2 --destroy n2`;

export function register(cli: Command): void {
  const replace = cli.command('replace');
  withProcedureOptions(replace.command('disk'))
    .description("give a machine's new data disk to Ceph, in place of a failed one")
    .argument('<machine>')
    .option('--destroy <machine>', 'allow the steps to erase the new disk in this machine')
    .addHelpText('after', HELP)
    .action(disk);
  withProcedureOptions(replace.command('login-key'))
    .description('rotate your ssh login key on all machines, and remove all other keys')
    .action(loginKey);
}

async function loginKey(flags: ProcedureFlags, command: Command): Promise<void> {
  const context = globals(command);
  if (loadPlan(context.paths.plan).ssh.key)
    throw new KfsError('refused', "the plan names your own key, which kfs doesn't replace", {
      next: 'replace it in ~/.ssh/authorized_keys on each machine, then run: kfs run os-reader-key os-config --force',
    });
  await runCommand(context, flags, {
    name: 'replace-login-key',
    what: 'the replacement',
    done: 'the machines now accept only the new key. Keep a copy elsewhere: kfs backup now, or kfs pki backup FILE',
  });
}

async function disk(machine: string, flags: ProcedureFlags & { destroy?: string }, command: Command) {
  const context = globals(command);
  const storage = subjectsOf(loadPlan(context.paths.plan), 'storage');
  if (!storage.includes(machine))
    throw notAmong(`the plan has no machine ${machine} with data disks`, storage);
  if (storage.length === 1)
    throw new KfsError('refused', `only ${machine} stores data, so no other disk has a replica`, {
      next: 'restore from a backup: kfs restore everything --help',
    });
  if (!flags.dryRun && flags.destroy !== machine)
    throw new KfsError('confirmation-missing', `this erases the new data disk in ${machine}`, {
      next: `to allow that, add: --destroy ${machine}`,
    });
  await runCommand(
    context,
    { ...flags, destroy: [machine] },
    {
      name: 'replace-disk',
      what: 'the replacement',
      done: 'Ceph has all replicas of your data again',
      about: machine,
      only: [machine],
    },
  );
}
