/** A watch with connections of its own, for a command. It takes no lock, so it works beside a runner. */

import { compileBook } from '../../../runner/book/compile.ts';
import type { Machine } from '../../../runner/machine/machine.ts';
import { machineNamed } from '../../../runner/machine/named.ts';
import { readCells } from '../../../runner/run/cells/read-cells.ts';
import type { Workspace } from '../../../runner/state.ts';
import { planOnDisk } from '../../operate/open.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import { loadPlan } from '../../plan/load.ts';
import { ClusterWatch } from './watch.ts';

export interface OpenWatch {
  watch: ClusterWatch;
  /** Waits for a connection that is still being made, which ssh gives up after ten seconds. */
  close(): Promise<void>;
}

export async function openWatch(workspace: Workspace, once: boolean): Promise<OpenWatch> {
  const { paths } = workspace;
  let plan = loadPlan(paths.plan);
  const manifest = await compileBook(workspace.book);
  const cells = readCells({ rules: CLUSTER_RULES, manifest, plan, paths });
  const machines = new Map<string, Machine>();
  const watch = await ClusterWatch.start({
    paths,
    once,
    plan: () => plan,
    cells: () => cells,
    machine: name => {
      if (!machines.has(name)) machines.set(name, machineNamed(name, paths));
      return machines.get(name)!;
    },
  });
  // Machines that join add themselves to the plan.
  const timer = setInterval(() => {
    plan = planOnDisk(workspace) ?? plan;
  }, 5000);
  const close = async () => {
    clearInterval(timer);
    watch.stop();
    await Promise.allSettled([...machines.values()].map(machine => machine.close()));
  };
  return { watch, close };
}
