import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { stringify } from 'yaml';
import { type StatePaths, statePaths } from '../../runner/state.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { type Plan, type PlannedMachine, ROLES, type Role } from '../plan/plan.ts';

export const ALL: Role[] = [...ROLES];
export const WORKER: Role[] = ['storage', 'node'];

export const machine = (number: number, more: Partial<PlannedMachine> = {}): PlannedMachine => ({
  name: `n${number}`,
  mac: `52:54:00:00:00:0${number}`,
  address: `10.77.0.${10 + number}`,
  roles: [...ALL],
  disk: '/dev/vda',
  data: ['/dev/vdb'],
  power: 'lab',
  ...more,
});

export const lab = (more: Partial<Plan> = {}): Plan => ({
  name: 'lab',
  domain: 'kfs.internal',
  network: {
    subnet: '10.77.0.0/24',
    router: '10.77.0.1',
    dns: ['10.77.0.1'],
    time: ['10.77.0.1'],
    workstation: '10.77.0.2',
  },
  pods: '10.244.0.0/16',
  services: '10.96.0.0/16',
  api: { name: 'api.kfs.internal', address: '10.77.0.10' },
  mirror: { port: 8080 },
  versions: {},
  ssh: { user: 'core' },
  machines: [machine(1)],
  ...more,
});

/** With real machines `n1`, `n2` …, each with the roles named. */
export const testPlan = (...all: Role[][]): Plan =>
  lab({ machines: all.map((roles, at) => machine(at + 1, { roles, power: 'manual' })) });

export const planText = (plan: Plan): string => stringify(plan, { aliasDuplicateObjects: false });
export const PLAN = planText(testPlan(ALL));

export const backup = { target: 'rest:http://10.77.0.2/lab', hour: 3 };
export const alerts = { server: 'http://10.77.0.2/lab', hour: 8 };
export const applications = { door: '10.77.0.210', addresses: '10.77.0.211-10.77.0.219', sites: [] };

/** A state directory with this plan. ssh reaches none of its machines. */
export function unreachableState(t: TestContext, plan = testPlan(ALL)): StatePaths {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, planText({ ...plan, ssh: { user: 'core', config: 'nowhere' } }));
  writeFileSync(join(paths.root, 'nowhere'), 'Host *\n  ProxyCommand false\n');
  return paths;
}
