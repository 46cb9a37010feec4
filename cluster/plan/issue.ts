/** What is wrong with a plan, and the error that carries it. */
import { formatPlace, KfsError } from '../../base/errors.ts';
import type { YamlIssue, YamlPath } from '../../base/yaml-source.ts';

export type PlanPath = YamlPath;
export type PlanIssue = YamlIssue;

const SHOWN = 50;

/** All that is wrong, in the order of the file. */
export class PlanError extends KfsError {
  readonly issues: PlanIssue[];

  constructor(file: string, issues: PlanIssue[]) {
    const [only, ...others] = issues;
    if (only && others.length === 0) {
      super('plan-invalid', only.what, { place: only.place, next: only.next });
    } else {
      super(
        'plan-invalid',
        `${file}: ${issues.length} problems in the plan${issues.length > SHOWN ? `, of which these are the first ${SHOWN}` : ''}\n${issues.slice(0, SHOWN).map(formatIssue).join('\n')}`,
        {
          next: 'correct the file, then check it again with `kfs plan check`',
        },
      );
    }
    this.issues = issues;
  }
}

export const formatIssue = (issue: PlanIssue): string =>
  `${formatPlace(issue.place)}: ${issue.what}\n  → ${issue.next}`;
