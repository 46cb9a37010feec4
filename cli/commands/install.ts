/** `kfs install`: installs machines over the network. */
import type { Command } from 'commander';
import { register as registerInstall } from './install/arm.ts';
import { installContext } from './install/context.ts';
import { register as registerHandover } from './install/handover.ts';
import { register as registerJoin } from './install/join.ts';

export function register(cli: Command): void {
  const install = registerInstall(cli, installContext);
  registerJoin(install);
  registerHandover(install);
}
