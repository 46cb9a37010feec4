/** Rule `condition`: `when` and a route's `needs` name only fields that a plan can have. */
import { SEVERAL } from '../conditions.ts';
import type { Finding } from '../finding.ts';
import type { Manifest } from '../manifest.ts';

export function conditionFindings(
  { steps, routes = [] }: Manifest,
  fields: string[],
  outline = 'book.yaml',
): Finding[] {
  const known = [SEVERAL, ...fields];
  const users = [
    ...steps.map(({ when, place }) => ({ conditions: when, place })),
    ...routes.map(({ needs }) => ({ conditions: needs, place: { file: outline, line: 1, column: 1 } })),
  ];
  return users.flatMap(({ conditions = [], place }) =>
    conditions
      .filter(condition => !known.includes(condition))
      .map(condition => ({
        place,
        rule: 'condition',
        what: `unknown condition \`${condition}\``,
        why: 'no plan could meet it',
        mend: `use ${known.join(', ')}`,
      })),
  );
}
