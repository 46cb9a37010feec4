/** The schema's findings in the words of a person, each at its line. */
import type { z } from 'zod';
import { namesNear } from '../../base/near.ts';
import { formatPath, placeOf, type Source } from '../../base/yaml-source.ts';
import type { PlanIssue, PlanPath } from './issue.ts';
import { correctionOf } from './near-miss.ts';
import { fieldSchema } from './schema.ts';

type Finding = z.core.$ZodIssue;

/** Each correction parses the plan again, so only the first findings get one. */
const CORRECTED = 20;

export function shapeIssues(findings: Finding[], source: Source): PlanIssue[] {
  return findings.flatMap((finding, index) => {
    const path = finding.path as PlanPath;
    if (finding.code === 'unrecognized_keys') return unknownKeys(source, path, finding.keys);
    if (finding.code === 'invalid_type') return [wrongType(source, path, finding)];
    const { what, next } = unsay(finding.message);
    const value = valueAt(source.data, path);
    const correction =
      typeof value === 'string' && index < CORRECTED && correctionOf(source.data, path, value);
    return [{ path, place: placeOf(source, path), what, next: correction || next }];
  });
}

/** The halves that `say` has joined. */
function unsay(message: string): { what: string; next: string } {
  const at = message.lastIndexOf(' → ');
  if (at < 0) return { what: message, next: 'correct the value' };
  return { what: message.slice(0, at), next: message.slice(at + 3) };
}

function wrongType(source: Source, path: PlanPath, finding: Finding & { code: 'invalid_type' }): PlanIssue {
  const value = valueAt(source.data, path);
  const place = placeOf(source, path);
  const name = formatPath(path);
  const about = fieldSchema(path)?.description;
  const issue = (what: string, next: string) => ({ path, place, what, next });
  if (path.length === 0) {
    const { contents, comment, commentBefore } = source.document;
    const next = contents || comment || commentBefore ? 'move the file away, then ' : '';
    return issue('there is no plan in this file', `${next}create a plan with \`kfs plan init\``);
  }
  if (value === undefined) return issue(`\`${name}\` is missing`, about ? `add it: ${about}` : 'add it');
  if (finding.expected === 'string' && typeof value === 'number') {
    const next =
      path.at(-1) === 'name' || path.at(-1) === 'domain'
        ? "choose a name that isn't a number, such as `n1`"
        : 'put it in quotes';
    return issue(`\`${name}\` is read as a number`, next);
  }
  const isQuoted = typeof value === 'string' && /^\d+$/.test(value);
  if (isQuoted && (finding.expected === 'int' || finding.expected === 'number'))
    return issue(`\`${name}\` is text, because it's in quotes`, `write ${value} without quotes`);
  const what = `\`${name}\` is ${nameOf(value)}, but it must be ${EXPECTED[finding.expected] ?? finding.expected}`;
  return issue(what, about ?? '`kfs plan schema` describes all fields');
}

const EXPECTED: Record<string, string> = {
  string: 'text',
  array: 'a list',
  object: 'a group of fields',
  int: 'a whole number',
  number: 'a number',
};

function nameOf(value: unknown): string {
  if (value === null) return 'empty';
  if (Array.isArray(value)) return 'a list';
  return typeof value === 'object' ? 'a group of fields' : `\`${String(value)}\``;
}

/** A file with so many unknown fields in one place is probably no plan. */
const MAX_UNKNOWN = 20;

function unknownKeys(source: Source, path: PlanPath, keys: string[]): PlanIssue[] {
  const issues = keys.slice(0, MAX_UNKNOWN).map(key => unknownKey(source, path, key));
  const last = issues.at(-1);
  if (last && keys.length > MAX_UNKNOWN) last.what += `, and ${keys.length - MAX_UNKNOWN} more are unknown`;
  return issues;
}

function unknownKey(source: Source, path: PlanPath, key: string): PlanIssue {
  const known = Object.keys(fieldSchema(path)?.properties ?? {});
  const [near] = namesNear(key, known);
  const place = placeOf(source, [...path, key], 'key');
  const where = path.length ? ` in \`${formatPath(path)}\`` : '';
  const next = near ? `did you mean \`${near}\`?` : `use one of these fields: ${known.join(', ')}`;
  return { path: [...path, key], place, what: `there is no field \`${key}\`${where}`, next };
}

export const valueAt = (data: unknown, path: PlanPath): unknown =>
  path.reduce<unknown>(
    (value, step) => (value as Record<string | number, unknown> | null | undefined)?.[step],
    data,
  );
