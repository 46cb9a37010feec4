/** What a valid plan probably doesn't mean. Earlier editions accepted it, so it isn't refused. */

import { placeOf, readSource } from '../../base/yaml-source.ts';
import { formatOf, migratePlan, PLAN_FORMAT } from '../migrations/plan.ts';
import type { PlanIssue } from './issue.ts';
import type { Plan } from './plan.ts';
import type { Finding } from './rule.ts';
import { valueAt } from './shape.ts';

export function planWarnings(plan: Plan, text: string, file: string): PlanIssue[] {
  const source = readSource(text, file);
  return [
    ...portAsDirectory(plan),
    ...mailPort(plan),
    ...homeOfRepository(plan),
    ...multicastNames(plan),
    ...droppedFields(source.data),
  ].map(finding => ({
    ...finding,
    place: placeOf(source, finding.path),
  }));
}

function portAsDirectory({ backup }: Plan): Finding[] {
  const [, login, port, folder = '/DIRECTORY'] = backup?.target.match(/^sftp:([^/:]+):(\d+)(\/.*)?$/) ?? [];
  if (!port) return [];
  const what = `restic takes ${port} for a directory, and logs in at port 22`;
  return [
    { path: ['backup', 'target'], what, next: `for a port, write \`sftp://${login}:${port}/${folder}\`` },
  ];
}

function mailPort({ alerts }: Plan): Finding[] {
  const [, scheme, host, port] = alerts?.server.match(/^(smtps?):\/\/(.+):(25|465|587)\/?$/) ?? [];
  const [usual, kind] = port === '465' ? ['smtps', 'TLS from the start'] : ['smtp', 'STARTTLS'];
  if (!port || scheme === usual) return [];
  const what = `a mail server expects ${kind} at port ${port}`;
  return [{ path: ['alerts', 'server'], what, next: `write \`${usual}://${host}:${port}\`` }];
}

function homeOfRepository({ gitops }: Plan): Finding[] {
  if (!gitops?.repository.includes('/~/')) return [];
  const what = "git takes `~` for the home directory, but Flux doesn't";
  return [
    { path: ['gitops', 'repository'], what, next: 'write the whole path, such as `/home/git/apps.git`' },
  ];
}

/** The workstation finds these by multicast DNS. Only a home with its own zone `local` also has them in ordinary DNS. */
function multicastNames(plan: Plan): Finding[] {
  const paths = [
    ['gitops', 'repository'],
    ['backup', 'target'],
    ['alerts', 'server'],
    ['applications', 'public', 'server'],
  ];
  return paths.flatMap(path => {
    const [, host] =
      /^[a-z:]+:(?:\/\/)?(?:[^@/]+@)?([\w.-]+\.local)(?:$|[:/])/i.exec(String(valueAt(plan, path))) ?? [];
    const what = `the cluster has no multicast DNS, so it probably can't resolve ${host}`;
    return host ? [{ path, what, next: "write the server's IP address" }] : [];
  });
}

const droppedFields = (written: unknown): Finding[] =>
  migratePlan(written).dropped.map(path => ({
    path,
    what: `in a plan of format ${formatOf(written)}, this value of ${path.join('.')} has no effect`,
    next: `delete the line. To make it count, add the line \`format: ${PLAN_FORMAT}\``,
  }));
