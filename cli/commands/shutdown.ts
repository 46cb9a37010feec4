/** `kfs shutdown`: switches all machines off, without leaving one waiting for Ceph. */

import type { Command } from 'commander';
import { type ErrorCode, KfsError } from '../../base/errors.ts';
import { STEPS } from '../../cluster/known-steps.ts';
import { unreachedMachines } from '../../cluster/operate/unreached.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { globals } from '../context.ts';
import { type ProcedureFlags, runCommand, withProcedureOptions } from '../procedure.ts';

const HELP = `
The pods stop first, then the volumes are unmounted, and Ceph stops last. Once
started, the machines finish by themselves. Power them on again in any order.`;

export function register(cli: Command): void {
  withProcedureOptions(cli.command('shutdown')).addHelpText('after', HELP).action(shutdown);
}

function shutdown(flags: ProcedureFlags, command: Command): Promise<void> {
  const context = globals(command);
  let unreached: { name: string; why: string }[] = [];
  const failure = (code: ErrorCode, whom: string) =>
    new KfsError(
      code,
      [`the shutdown didn't reach ${whom}`, ...unreached.map(({ why }) => why)].join('\n  '),
      {
        next: 'if such a machine still runs, press its power button briefly',
      },
    );
  return runCommand(context, flags, {
    name: 'shutdown',
    what: 'the shutdown',
    done: 'the machines are shutting down. Power them on again in any order',
    installs: STEPS.shutdown.unit,
    async skip() {
      const plan = loadPlan(context.paths.plan);
      unreached = await unreachedMachines(plan, context.paths);
      if (unreached.length === plan.machines.length) throw failure('machine-unreachable', 'any machine');
      return unreached.map(({ name }) => name);
    },
    verify() {
      if (unreached.length > 0)
        throw failure(
          'step-failed',
          `${unreached.map(({ name }) => name).join(', ')}. The others are shutting down`,
        );
    },
  });
}
