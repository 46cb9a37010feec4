/** Plans for tests of the engine, with a variable of each kind that it tells apart. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Plan } from '../../plan.ts';
import type { PlanRules } from '../../plan-rules.ts';

export interface TestPlan extends Plan {
  domain: string;
  versions?: { etcd: string };
}

/** A plan with machines `n1`, `n2` …, each with the roles named. */
export const testPlan = (...roles: string[][]): TestPlan => ({
  name: 'test',
  domain: 'test.example',
  machines: roles.map((each, index) => ({
    name: `n${index + 1}`,
    address: `10.0.0.${11 + index}`,
    roles: each,
  })),
});

export const TEST_RULES: PlanRules<TestPlan> = {
  fields: {},
  load: () => null,
  environment(plan, paths, subject, on) {
    const machine = plan?.machines.find(({ name }) => name === subject);
    return {
      ...(plan && { KFS_CLUSTER: plan.name, KFS_DOMAIN: plan.domain }),
      ...(plan?.versions && { KFS_VERSION_ETCD: plan.versions.etcd }),
      ...(machine && { KFS_MACHINE: machine.name, KFS_ADDRESS: machine.address }),
      ...(on === 'workstation' && { KFS_PKI: paths.pki, KFS_SSH_CONFIG: paths.sshConfig }),
    };
  },
  contentsOf(name) {
    if (/^KFS_(PKI|SSH_CONFIG)$/.test(name)) return 'location';
    return /^KFS_(BUILD|VERSION)_/.test(name) ? 'build' : undefined;
  },
  filesOfCheck: (text, { pki }) =>
    [...text.matchAll(/KFS_PKI([\w/]*)/g)].map(([, below]) => join(pki, below!)),
  sshConfig: paths => paths.sshConfig,
  assertUsable() {},
  render(_plan, { work }) {
    mkdirSync(work, { recursive: true });
    return [];
  },
};
