/** What each word of a step's attribute `when` asks of the plan, and how to say that. Pure. */

import type { Plan } from '../plan.ts';
import type { Condition } from './manifest.ts';

/** What to tell somebody who asks for a step whose `when` names a field that the plan lacks. */
export interface FieldAdvice {
  /** Follows "is for". */
  cluster: string;
  next: string;
  /** An example of the plan's lines. */
  lines: string;
}

interface Meaning {
  isMet(plan: Plan): boolean;
  /** Follows "needs". */
  needs: string;
  /** Follows "is for". */
  cluster: string;
  next: string;
  /** An example of the plan's lines that meet it. */
  lines?: string;
}

/** An empty list is as good as none. */
const has =
  (path: string) =>
  (plan: Plan): boolean => {
    const value = path.split('.').reduce<unknown>((outer, key) => Object(outer)[key], plan);
    return Array.isArray(value) ? value.length > 0 : Boolean(value);
  };

/** Of several unmet conditions, a page's progress names the first one in this order. */
export const MEANINGS: Record<Condition, Meaning> = {
  dhcp: {
    isMet: has('network.devices'),
    needs: 'network.devices in the plan',
    cluster: "a cluster that assigns the network's addresses",
    next: 'add `network.devices` to the plan',
    lines: 'network:\n  devices: 192.168.1.100-192.168.1.199\n',
  },
  gitops: {
    isMet: has('gitops'),
    needs: 'gitops in the plan',
    cluster: 'a cluster that deploys from Git',
    next: 'add `gitops` to the plan, or run `kfs lab gitops`',
    lines:
      'gitops:\n  repository: ssh://git@nas.example.org/srv/apps.git\n  hostKey: ssh-ed25519 AAAA…\n  namespaces: [feeds]\n',
  },
  metrics: {
    isMet: has('metrics'),
    needs: 'metrics in the plan',
    cluster: 'a cluster that keeps metrics and logs',
    next: 'add `metrics` to the plan',
    lines: 'metrics:\n  days: 30\n',
  },
  operators: {
    isMet: has('operators'),
    needs: 'operators in the plan',
    cluster: 'a cluster with CloudNativePG',
    next: 'add `operators: [cloudnative-pg]` to the plan',
    lines: 'operators: [cloudnative-pg]\n',
  },
  applications: {
    isMet: has('applications'),
    needs: 'applications in the plan',
    cluster: 'a cluster with addresses for applications',
    next: 'add `applications` to the plan, or run `kfs lab applications`',
    lines:
      'applications:\n  door: 192.168.1.200\n  addresses: 192.168.1.201-192.168.1.219\n  sites: [{ name: hello, namespace: hello }, { name: news, namespace: news }]\n',
  },
  public: {
    isMet: has('applications.public'),
    needs: 'applications.public in the plan',
    cluster: 'a cluster with a public domain',
    next: 'add `applications.public` to the plan, or run `kfs lab acme`',
    lines: 'applications:\n  public: { domain: home.example.org, provider: cloudflare }\n',
  },
  alerts: {
    isMet: has('alerts'),
    needs: 'alerts.server in the plan',
    cluster: 'a cluster that sends alerts',
    next: 'add `alerts.server` to the plan, or run `kfs lab alerts`',
    lines: 'alerts:\n  server: https://ntfy.example.org/cluster\n',
  },
  backup: {
    isMet: has('backup'),
    needs: 'backup.target in the plan',
    cluster: 'a cluster with backups',
    next: 'add `backup.target` to the plan, or run `kfs lab backups`',
    lines: 'backup:\n  target: rest:https://attic.example.org:8000/home\n',
  },
  several: {
    isMet: plan => plan.machines.length > 1,
    needs: 'several machines',
    cluster: 'a cluster of several machines, and the plan has one',
    next: 'add a machine to the plan',
  },
};
