/** What a run can't do because the plan lacks a field. Ending without an error would tell a script that it's done. */
import { KfsError } from '../../../base/errors.ts';
import { type FieldAdvice, type Fields, isMet } from '../../book/conditions.ts';
import type { Route } from '../../book/manifest.ts';
import { isNamed } from '../../book/named.ts';
import type { Plan } from '../../plan.ts';
import { type Book, unmetCondition } from '../cells/subjects.ts';

/** Throws for a step, a page, or a chapter whose steps all need a field that the plan lacks. */
export function assertPlanned({ manifest, plan, rules: { fields } }: Book, names: string[]): void {
  if (!plan) return;
  for (const name of names) {
    const steps = manifest.steps
      .filter(isNamed(manifest, [name]))
      .filter(({ id, asked }) => !asked || id === name);
    const unmet = steps.map(step => unmetCondition(step, plan));
    const advice = unmet.map(one => one && fields[one]).find(Boolean);
    if (advice && !unmet.includes(undefined))
      throw new KfsError('usage', `${name} is for ${advice.cluster}`, {
        next: `${advice.next}. For example:${linesOf([advice])}`,
      });
  }
}

/** Throws if the route promises backups or alerts, and the plan neither names a place for them nor says `none`. */
export function assertDecided({ title, needs = [] }: Route, plan: Plan | null, fields: Fields): void {
  const missing = needs.filter(name => plan && !isMet(name, plan) && !plan.declined?.includes(name));
  if (missing.length === 0) return;
  const named = (suffix: string) => missing.map(name => `\`${name}${suffix}\``).join(' and ');
  throw new KfsError('usage', `the route “${title}” isn't finished, because the plan lacks ${named('')}`, {
    next: `write ${named(': none')} to do without, or add lines like these, and run the command again:${linesOf(missing.map(name => fields[name]))}`,
  });
}

const linesOf = (advice: (FieldAdvice | undefined)[]): string =>
  `\n\n${advice.map(one => one?.lines).join('')}`.trimEnd();
