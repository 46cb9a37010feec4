/** `kfs software` and `kfs mirror`: tells them where the state directory and the plan's mirror are. */
import type { Command } from 'commander';
import { planOrNull } from '../../cluster/open.ts';
import { servedFrom } from '../../plan/served.ts';
import { globals } from '../context.ts';
import { progressLine } from '../terminal/progress.ts';
import { register as registerSoftware } from './software/build.ts';
import { registerMirror } from './software/mirror.ts';

export function register(program: Command): void {
  const context = (command: Command) => {
    const at = globals(command);
    const planned = () => {
      const plan = planOrNull(at);
      return plan ? { address: servedFrom(plan), port: plan.mirror.port } : undefined;
    };
    return { mirror: at.paths.mirror, json: at.json, report: progressLine(), planned };
  };
  registerSoftware(program, context);
  registerMirror(program, context);
}
