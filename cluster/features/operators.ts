/** The operators that the book installs: the plan's field `operators`. */

import { z } from 'zod';
import { link, urgent } from '../observe/health/alert-kind.ts';
import type { Feature } from '../plan/feature.ts';
import type { Rule } from '../plan/rule.ts';

const operators = z
  .array(z.enum(['cloudnative-pg']))
  .optional()
  .describe('The operators to install: `[cloudnative-pg]` for PostgreSQL. It needs `applications`.');

/** The scripts that push images belong to the chapter of the applications. */
const operatorsRule: Rule = ({ operators, applications }) =>
  operators?.length && !applications
    ? [
        {
          path: ['operators'],
          what: 'an operator needs the chapter "Your applications"',
          next: 'add `applications` to the plan, or run `kfs lab applications`',
        },
      ]
    : [];

declare module '../plan/plan.ts' {
  interface FeatureSchemas {
    operators: typeof operators;
  }
}

export const operatorsFeature: Feature = {
  field: 'operators',
  schema: operators,
  advice: {
    cluster: 'a cluster with CloudNativePG',
    next: 'add `operators: [cloudnative-pg]` to the plan',
    lines: 'operators: [cloudnative-pg]\n',
  },
  need: () => ({ oneNode: 100 }),
  rules: [operatorsRule],
  namespaces: [{ names: /^cnpg-system$/, owner: 'the cluster', permits: [] }],
  alerts: {
    databases: urgent(
      'A database lacks an instance, so its commits may wait, or its operator is down.',
      'kubectl get clusters.postgresql.cnpg.io --all-namespaces',
      link('Operators and CloudNativePG', 'living-with-it/operators'),
    ),
  },
};
