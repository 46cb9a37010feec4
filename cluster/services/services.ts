/** All that the pages may ask about the cluster, for the runner's server. */
import { z } from 'zod';
import { digest, name } from '../../runner/protocol/parse.ts';
import { type FurtherServices, question } from '../../runner/server/further.ts';
import { reaching } from '../../runner/server/reaching.ts';
import { Refused } from '../../runner/server/refused.ts';
import type { StatePaths } from '../../runner/state.ts';
import { labStates } from '../in-lab/switches.ts';
import { unplugged } from '../observe/health/faults.ts';
import { Setbacks } from '../operate/join/setbacks.ts';
import { stuckMachines } from '../operate/join/waiting.ts';
import { inventory } from '../pki/inventory.ts';
import type { ClusterRunner } from '../plan/for-runner.ts';
import { ExplainService } from './explain.ts';
import { HealthService } from './health.ts';
import type { LabService } from './lab.ts';
import type { ClusterState } from './messages.ts';
import { newcomers } from './newcomers.ts';
import { PlanService } from './plan.ts';
import { edits } from './plan-edits.ts';
import { TraceService } from './trace.ts';

const objectName = z.string().regex(/^[a-z0-9][a-z0-9.-]{0,252}$/);

export function clusterServices(runner: ClusterRunner, paths: StatePaths, lab: LabService): FurtherServices {
  const plan = new PlanService(runner, paths.plan);
  const explain = new ExplainService(runner, paths);
  const health = new HealthService(runner, paths);
  const trace = new TraceService(runner, paths);
  const assertOn = async (machine: string) => {
    const now = runner.plan();
    const off = now && unplugged(machine, (await labStates(paths, now)).get(machine));
    if (off) throw new Refused('machine-unreachable', off.text, off.next);
  };
  return {
    questions: [
      question('plan.view', { edits }, ask => plan.view(ask.edits)),
      question('plan.report', { text: z.string(), erase: z.string() }, ask =>
        plan.report(ask.text, ask.erase),
      ),
      question('plan.save', { edits, digest: digest.or(z.literal('')) }, ask =>
        plan.save(ask.edits, ask.digest),
      ),
      question('certificates', {}, () => ({ folder: paths.pki, certificates: inventory(paths.pki) })),
      question('explain', { machine: name }, ({ machine }) =>
        reaching({ assertOn }, machine, () => explain.look(machine)),
      ),
      question('newcomers', { count: z.int().min(0).max(99).optional() }, ask =>
        newcomers(paths, runner.plan(), ask.count),
      ),
      question('stuck', { retry: z.boolean().optional() }, async ({ retry }) => {
        if (retry) new Setbacks(paths.install).retryNow();
        return { machines: await stuckMachines(paths, runner.plan()) };
      }),
      question('health', {}, () => health.look()),
      question('pod', { namespace: objectName, name: objectName }, ask =>
        health.pod(ask.namespace, ask.name),
      ),
      question('trace', { action: z.enum(['look', 'start', 'stop']) }, ask => trace.answer(ask.action)),
      question(
        'lab.switch',
        { machine: name, action: z.enum(['cut', 'on', 'thaw', 'unplug', 'plug']) },
        ask => health.press(ask.machine, ask.action),
      ),
      question('lab.retry', {}, () => lab.again()),
    ],
    state: (): ClusterState => ({ lab: lab.now ?? null }),
    subscribe(send) {
      lab.send = send;
    },
    assertOn,
    async close() {
      explain.close();
      health.close();
      await trace.close();
    },
  };
}
