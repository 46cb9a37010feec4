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
    const only = issues.length === 1 ? issues[0] : undefined;
    const cut = issues.length > SHOWN ? `, of which these are the first ${SHOWN}` : '';
    const lines = [
      `${file}: ${issues.length} problems in the plan${cut}`,
      ...issues.slice(0, SHOWN).map(formatIssue),
    ];
    const next = 'correct the file, then check it again with `kfs plan check`';
    super('plan-invalid', only?.what ?? lines.join('\n'), only ?? { next });
    this.issues = issues;
  }
}

export const formatIssue = (issue: PlanIssue): string =>
  `${formatPlace(issue.place)}: ${issue.what}\n  → ${issue.next}`;
