/** Reads a plan: YAML, form, sense. Collects every problem before it gives up. */
import { closeSync, openSync, readSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { fromHome } from '../../base/home.ts';
import { oddBlank, wrongFraming } from '../../base/saved-text.ts';
import { issueAt, placeOf, readSource, type Source } from '../../base/yaml-source.ts';
import { formatOf, migratePlan, PLAN_FORMAT } from '../migrations/plan.ts';
import { PlanError, type PlanIssue, type PlanPath } from './issue.ts';
import { MAX_BYTES, MAX_MACHINES } from './limits.ts';
import type { Plan } from './plan.ts';
import type { Draft } from './rule.ts';
import { withoutDeclined } from './safeguards.ts';
import { planSchema, RANGE_DEFAULTS } from './schema.ts';
import { senseFindings } from './sense.ts';
import { shapeIssues, valueAt } from './shape.ts';

export type { PlanIssue } from './issue.ts';
export { PlanError } from './issue.ts';

export interface ParsedPlan {
  /** Only when there are no issues. */
  plan?: Plan;
  /** In the order of the file. */
  issues: PlanIssue[];
}

/** Throws `KfsError` plan-missing, or `PlanError` (plan-invalid) with all issues. */
export function loadPlan(file: string): Plan {
  const { plan, issues } = parsePlan(readPlanText(file), file);
  if (!plan) throw new PlanError(file, issues);
  return plan;
}

/** null while there is no plan; what is wrong with one that is there is thrown. */
export function loadPlanIfAny(file: string): Plan | null {
  try {
    return loadPlan(file);
  } catch (error) {
    if (error instanceof KfsError && error.code === 'plan-missing') return null;
    throw error;
  }
}

/** The text of the plan's file; throws plan-missing, or state-broken when it is there and cannot be read. */
export function readPlanText(file: string): string {
  const bytes = readStart(file, MAX_BYTES + 1);
  if (bytes.length > MAX_BYTES) throw new PlanError(file, [tooLarge(file)]);
  return bytes.toString();
}

const tooLarge = (file: string): PlanIssue => ({
  path: [],
  place: { file, line: 1, column: 1 },
  what: `the file is too large: the limit for a plan is ${MAX_BYTES / 1024} KiB and ${MAX_MACHINES} machines`,
  next: 'check that this is the right file, or shorten it',
});

/** Pipes and devices have no size that could be checked first. */
function readStart(file: string, limit: number): Buffer {
  let descriptor: number | undefined;
  try {
    descriptor = openSync(file, 'r');
    const bytes = Buffer.allocUnsafe(limit);
    for (let length = 0; ; ) {
      const count = readSync(descriptor, bytes, length, limit - length, null);
      if (count === 0) return bytes.subarray(0, length);
      length += count;
    }
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    if (code === 'ENOENT' || code === 'ENOTDIR') {
      const next =
        'create a plan with `kfs plan init`, or name another file with `--plan FILE`. For the lab, `kfs lab up` writes one';
      throw new KfsError('plan-missing', `there is no plan at ${file}`, { next, cause: error });
    }
    const next = 'check the path and its permissions';
    throw new KfsError('state-broken', `the plan ${file} can't be read (${code})`, { next, cause: error });
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}

/** Never throws; `file` is for the messages and for relative paths in the plan. */
export function parsePlan(text: string, file: string): ParsedPlan {
  if (Buffer.byteLength(text) > MAX_BYTES) return { issues: [tooLarge(file)] };
  const source = readSource(text, file);
  if (formatOf(source.data) > PLAN_FORMAT) return { issues: [tooNew(source)] };
  const parsed = parseSource({ ...source, data: migratePlan(source.data).data });
  const odd = parsed.plan ? undefined : (wrongFraming(text) ?? oddBlank(text));
  // All else that seems to be wrong may follow from it.
  return odd ? { issues: [issueAt(source, odd)] } : parsed;
}

/** The only issue of such a plan, because its other fields may mean something else. */
const tooNew = (source: Source): PlanIssue => ({
  path: ['format'],
  place: placeOf(source, ['format']),
  what: `a newer version of kfs has written this plan (in format ${formatOf(source.data)}, but this version knows only formats up to ${PLAN_FORMAT})`,
  next: 'update this checkout (git pull)',
});

function parseSource(source: Source): ParsedPlan {
  if (source.issues.length > 0) return { issues: source.issues };
  const machines = valueAt(source.data, ['machines']);
  if (Array.isArray(machines) && machines.length > MAX_MACHINES) {
    const path = ['machines', MAX_MACHINES];
    const what = `the plan has ${machines.length} machines, but the limit is ${MAX_MACHINES}`;
    const next = 'divide the machines among several clusters';
    return { issues: [{ path, place: placeOf(source, path), what, next }] };
  }
  const { data, declined } = withoutDeclined(source.data);
  const shape = planSchema.safeParse(data);
  const broken = shape.error?.issues ?? [];
  const draft: Draft = shape.data ?? withoutBroken(data, brokenPaths(broken));
  const sense = senseFindings(draft).map(({ path, also, what, next }) => {
    const at = also && valueAt(source.data, path) === undefined ? also : path;
    return { path: at, place: placeOf(source, at), what, next };
  });
  const issues = [...shapeIssues(broken, source), ...sense].sort(byPlace);
  if (shape.data && issues.length === 0)
    return {
      plan: withFullPaths({ ...shape.data, ...(declined.length > 0 && { declined }) }, source.file),
      issues,
    };
  return { issues };
}

/** An unknown field beside them breaks no value. */
const brokenPaths = (issues: z.core.$ZodIssue[]): PlanPath[] =>
  issues.filter(issue => issue.code !== 'unrecognized_keys').map(issue => issue.path as PlanPath);

/** What is left of the data without the values whose form is wrong, so that their sense is not judged. */
function withoutBroken(data: unknown, paths: PlanPath[]): Draft {
  const root = { whole: structuredClone(data) };
  for (const path of paths.map(path => ['whole', ...path])) {
    const holder = valueAt(root, path.slice(0, -1));
    if (holder && typeof holder === 'object') Reflect.set(holder, path.at(-1)!, undefined);
  }
  return { ...RANGE_DEFAULTS, ...(root.whole as Draft | undefined) };
}

const byPlace = (one: PlanIssue, other: PlanIssue): number =>
  one.place.line - other.place.line || one.place.column - other.place.column;

/** Files named in a plan are relative to it, `~/` is the reader's home. */
function withFullPaths(plan: Plan, file: string): Plan {
  const full = (path: string | undefined) =>
    path === undefined ? undefined : resolve(dirname(resolve(file)), fromHome(path));
  const { key, config, ...ssh } = plan.ssh;
  return {
    ...plan,
    ssh: { ...ssh, ...(key && { key: full(key) }), ...(config && { config: full(config) }) },
  };
}
