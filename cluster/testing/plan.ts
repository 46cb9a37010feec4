import type { Plan, Role } from '../plan/plan.ts';

/** A plan with machines `n1`, `n2` …, each with the roles named. */
export function testPlan(...roles: Role[][]): Plan {
  return {
    name: 'test',
    domain: 'test.example',
    network: {
      subnet: '10.0.0.0/24',
      router: '10.0.0.1',
      dns: ['10.0.0.1'],
      time: ['10.0.0.1'],
      workstation: '10.0.0.2',
    },
    pods: '10.244.0.0/16',
    services: '10.96.0.0/16',
    api: { name: 'api.test.example', address: '10.0.0.10' },
    mirror: { port: 8000 },
    versions: {},
    ssh: { user: 'reader' },
    machines: roles.map((each, index) => ({
      name: `n${index + 1}`,
      mac: `52:54:00:00:00:0${index + 1}`,
      address: `10.0.0.${11 + index}`,
      roles: each,
      disk: '/dev/vda',
      data: [],
      power: 'manual' as const,
    })),
  };
}
