/** What an optional chapter adds to the plan and to the commands. Each has one module in `cluster/features/`. */
import type { z } from 'zod';
import type { FieldAdvice } from '../../runner/book/conditions.ts';
import type { Contents } from '../../runner/plan.ts';
import type { AlertKind } from '../observe/health/alert-kind.ts';
import type { Plan } from './plan.ts';
import type { Draft, Finding } from './rule.ts';

export interface Feature {
  /** The path of the plan's field that switches the chapter on. Its steps have `when="FIELD"`. */
  field: string;
  /** For a field at the top of the plan. The module also adds its type to `FeatureSchemas`. */
  schema?: z.ZodType;
  advice: FieldAdvice;
  /** The lists' items that the chapter's lessons need, by their paths for `when`. */
  lessons?: Record<string, FieldAdvice>;
  rules?: FeatureRule[];
  /** About a valid plan. */
  warnings?: ((plan: Plan) => Finding[])[];
  /** What the chapter takes. The appendix *Times and sizes* says how to measure that. */
  need?: (plan: Plan) => Need;
  variables?: ClusterVariable[];
  /** The first row that matches decides. */
  namespaces?: Reserved[];
  /** By the name of the test that the chapter adds to `kfs-status`. */
  alerts?: Record<string, AlertKind>;
}

/** In MiB: memory on every node, memory for pods that run once, and space in Ceph before replication. */
export type Need = Partial<Record<'everyNode' | 'oneNode' | 'ceph', number>>;

/** `reservedBy` names the owner of a namespace, if that doesn't permit this use. */
export type FeatureRule = (
  draft: Draft,
  reservedBy: (name: string | undefined, use: Use) => string | undefined,
) => Iterable<Finding>;

/**
 * `site`: the ingress controller reads all its Secrets. `gitops`: Flux changes its objects. `person`: somebody else
 * runs pods there.
 */
export type Use = 'site' | 'gitops' | 'person';

export interface Reserved {
  names: RegExp;
  owner: 'the cluster' | "the book's steps";
  permits: Use[];
  /** The row counts only if the plan has this field. */
  when?: keyof Plan;
}

export interface ClusterVariable {
  name: string;
  meaning: string;
  value: (plan: Plan) => string;
  contents?: Contents | undefined;
}

export const variable = (
  name: string,
  meaning: string,
  value: ClusterVariable['value'],
  contents?: Contents,
): ClusterVariable => ({ name, meaning, value, contents });

/** The workstation finds a `.local` name by multicast DNS. Only a home with its own zone `local` also has it in ordinary DNS. */
export function multicastName(url: string | undefined, ...path: string[]): Finding[] {
  const [, host] = /^[a-z:]+:(?:\/\/)?(?:[^@/]+@)?([\w.-]+\.local)(?:$|[:/])/i.exec(url ?? '') ?? [];
  const what = `the cluster has no multicast DNS, so it probably can't resolve ${host}`;
  return host ? [{ path, what, next: "write the server's IP address" }] : [];
}
