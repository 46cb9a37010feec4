/** `kfs lab …`: tells the lab where the state directory has its folder, its plan and its keys. */
import type { Command } from 'commander';
import { handedOverSince } from '../../journal/handover.ts';
import { holdState, stateWithDisks } from '../../lab/state.ts';
import { globals } from '../context.ts';
import { registerBack } from './lab/back.ts';
import { registerLab } from './lab/subcommands.ts';

export function register(program: Command): void {
  const lab = registerLab(program, command => {
    const { paths, json } = globals(command);
    return {
      dir: paths.lab,
      plan: paths.plan,
      planIsHandedOver: handedOverSince(paths.journal) !== undefined,
      json,
      key: paths.sshKey,
      knownHosts: paths.knownHosts,
      sshConfig: paths.sshConfig,
      mirror: paths.mirror,
      state: { present: () => stateWithDisks(paths), hold: () => holdState(paths) },
    };
  });
  registerBack(lab);
}
