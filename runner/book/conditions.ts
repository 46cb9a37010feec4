/** What each word of a step's attribute `when` asks of the plan, and how to say that. Pure. */
import type { Plan } from '../plan/plan.ts';
import type { Condition } from './manifest.ts';

interface Meaning {
  isMet(plan: Plan): boolean;
  /** Follows "needs". */
  needs: string;
  /** Follows "is for". */
  cluster: string;
  next: string;
}

/** Of several unmet conditions, a page's progress names the first one in this order. */
export const MEANINGS: Record<Condition, Meaning> = {
  dhcp: {
    isMet: plan => Boolean(plan.network.devices),
    needs: 'network.devices in the plan',
    cluster: "a cluster that assigns the network's addresses",
    next: 'add `network.devices` to the plan',
  },
  gitops: {
    isMet: plan => plan.gitops !== undefined,
    needs: 'gitops in the plan',
    cluster: 'a cluster that deploys from Git',
    next: 'add `gitops` to the plan, or run `kfs lab gitops`',
  },
  metrics: {
    isMet: plan => plan.metrics !== undefined,
    needs: 'metrics in the plan',
    cluster: 'a cluster that keeps metrics and logs',
    next: 'add `metrics` to the plan',
  },
  operators: {
    isMet: plan => Boolean(plan.operators?.length),
    needs: 'operators in the plan',
    cluster: 'a cluster with CloudNativePG',
    next: 'add `operators: [cloudnative-pg]` to the plan',
  },
  applications: {
    isMet: plan => plan.applications !== undefined,
    needs: 'applications in the plan',
    cluster: 'a cluster with addresses for applications',
    next: 'add `applications` to the plan, or run `kfs lab applications`',
  },
  public: {
    isMet: plan => plan.applications?.public !== undefined,
    needs: 'applications.public in the plan',
    cluster: 'a cluster with a public domain',
    next: 'add `applications.public` to the plan, or run `kfs lab acme`',
  },
  alerts: {
    isMet: plan => plan.alerts !== undefined,
    needs: 'alerts.server in the plan',
    cluster: 'a cluster that sends alerts',
    next: 'add `alerts.server` to the plan, or run `kfs lab alerts`',
  },
  backup: {
    isMet: plan => plan.backup !== undefined,
    needs: 'backup.target in the plan',
    cluster: 'a cluster with backups',
    next: 'add `backup.target` to the plan, or run `kfs lab backups`',
  },
  several: {
    isMet: plan => plan.machines.length > 1,
    needs: 'several machines',
    cluster: 'a cluster of several machines, and the plan has one',
    next: 'add a machine to the plan',
  },
};
