/** A runbook names its hosts in `book.yaml`, which is then its plan. The user's own ssh reaches them. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { KfsError } from '../base/errors.ts';
import { BookError } from './book/finding.ts';
import type { KnownVariable } from './book/rules/variables.ts';
import { readSettings } from './book/schema.ts';
import { type Host, type Plan, subjectsOf } from './plan.ts';
import type { PlanRules } from './plan-rules.ts';
import { statePaths } from './state.ts';

type Variables = Record<string, string>;

export interface RunbookPlan extends Plan {
  machines: (Host & { variables: Variables })[];
  variables: Variables;
}

export function loadRunbookPlan(file: string): RunbookPlan {
  const text = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const { settings, findings } = readSettings(text, file);
  if (findings.length > 0) throw new BookError(findings);
  if (!settings.hosts)
    throw new KfsError('plan-missing', `${file} doesn't exist, or names no hosts`, {
      next: 'list them under `hosts`, or write `hosts: []` if all steps run on the workstation',
    });
  // The values stay as they are written: 1.10 isn't 1.1, and 0644 isn't 644.
  const written = parse(text, { schema: 'failsafe', merge: true, logLevel: 'error' });
  const machines = settings.hosts.map(({ name, roles }, index) => ({
    name,
    address: name,
    roles,
    variables: { ...written.hosts[index].variables },
  }));
  return { name: settings.title, machines, variables: { ...written.variables } };
}

function sharedVariables(plan: RunbookPlan): Variables {
  const list = (place: string) => subjectsOf(plan, place).join(' ');
  const byRole = plan.machines
    .flatMap(({ roles }) => roles)
    .map(role => [`KFS_${role.toUpperCase().replaceAll('-', '_')}_MACHINES`, list(role)]);
  return {
    KFS_FIRST: list('first'),
    KFS_MACHINES: list('all'),
    ...Object.fromEntries(byRole),
    ...plan.variables,
  };
}

const hostVariables = ({ name, roles, variables }: RunbookPlan['machines'][number]): Variables => ({
  KFS_MACHINE: name,
  KFS_ROLES: roles.join(' '),
  ...variables,
});

/** For lint, which takes the first entry with a name. */
export const runbookVariables = (plan: RunbookPlan): KnownVariable[] => [
  ...Object.keys(sharedVariables(plan)).map(name => ({ name })),
  ...plan.machines
    .flatMap(host => Object.keys(hostVariables(host)))
    .map(name => ({ name, scope: 'machine' as const })),
  { name: 'KFS_BOOK', scope: 'workstation' },
];

/** `book` is the runbook's directory. */
export const runbookRules = (book: string): PlanRules<RunbookPlan> => ({
  fields: {},
  load: paths => loadRunbookPlan(paths.plan),
  environment(plan, _paths, subject, on) {
    const host = plan?.machines.find(({ name }) => name === subject);
    return {
      ...(plan && sharedVariables(plan)),
      ...(host && hostVariables(host)),
      ...(on === 'workstation' && { KFS_BOOK: book }),
    };
  },
  contentsOf: name =>
    name === 'KFS_BOOK' ? 'location' : name.endsWith('_MACHINES') ? 'machines' : undefined,
  sshConfig: () => undefined,
  assertUsable(_plan, { root }) {
    const { plan, about, env } = statePaths(root);
    if ([plan, about, env].some(file => existsSync(file)))
      throw new KfsError('usage', `${root} is the state directory of a cluster, not of this runbook`, {
        next: 'unset KFS_STATE, or name another directory with --state',
      });
  },
  render(_plan, { root, work }) {
    mkdirSync(work, { recursive: true, mode: 0o700 });
    // The steps' output must not be committed with the book.
    const ignore = join(root, '.gitignore');
    if (root === join(book, '.kfs') && !existsSync(ignore)) writeFileSync(ignore, '*\n');
    return [];
  },
});
