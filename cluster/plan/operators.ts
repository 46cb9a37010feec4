/** The operators that the book installs: the plan's field `operators`. */
import { z } from 'zod';
import type { Rule } from './rule.ts';

export const operators = z
  .array(z.enum(['cloudnative-pg']))
  .optional()
  .describe('The operators to install: `[cloudnative-pg]` for PostgreSQL. It needs `applications`.');

/** The scripts that push images belong to the chapter of the applications. */
export const operatorsRule: Rule = ({ operators, applications }) =>
  operators?.length && !applications
    ? [
        {
          path: ['operators'],
          what: 'an operator needs the chapter "Your applications"',
          next: 'add `applications` to the plan, or run `kfs lab applications`',
        },
      ]
    : [];
