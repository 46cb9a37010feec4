/** What a valid plan probably doesn't mean. Earlier editions accepted it, so it isn't refused. */
import type { PlanIssue } from './issue.ts';
import type { Plan } from './plan.ts';
import type { Finding } from './rule.ts';
import { valueAt } from './shape.ts';
import { placeOf, readSource } from './source.ts';
import { COMPONENTS } from './versions.ts';

export function planWarnings(plan: Plan, text: string, file: string): PlanIssue[] {
  const source = readSource(text, file);
  return [...portAsDirectory(plan), ...mailPort(plan), ...versionsNotHeld(plan, source.data)].map(
    finding => ({
      ...finding,
      place: placeOf(source, finding.path),
    }),
  );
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

const versionsNotHeld = ({ versions }: Plan, written: unknown): Finding[] =>
  COMPONENTS.flatMap(name => {
    const path = ['versions', name];
    const named = valueAt(written, path);
    if (typeof named !== 'string' || named.replace(/^v/, '') === versions[name]) return [];
    const what = `${name} ${named} means the book's ${versions[name]}, because the first edition wrote that number into every plan`;
    return [{ path, what, next: 'delete the line. To hold that very version, keep using the first edition' }];
  });
