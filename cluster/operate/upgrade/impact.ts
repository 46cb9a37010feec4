/** What an edition of the book, or a plan, that has changed since makes `kfs run` do again, and what that interrupts. */
import type { Manifest } from '../../../runner/book/manifest.ts';
import type { Cell } from '../../../runner/events.ts';
import { keyOf } from '../../../runner/run/cells/subjects.ts';

/** A list longer than this is cut, so that the machines and services below it stay on the screen. */
const SHOWN = 12;

/** For a person, before the first step begins; empty when nothing is done again. */
export function impactText(
  { steps }: Manifest,
  cells: Cell[],
  asked: { step: string; subject: string }[],
  /** Whether a step that destroys runs again, too. */
  destroysAgain: (step: string) => boolean = () => false,
): string {
  const wanted = new Set(asked.map(keyOf));
  const stale = cells.filter(cell => cell.status === 'stale' && wanted.has(keyOf(cell)));
  const changed = steps.flatMap(step => {
    const subjects = stale.filter(cell => cell.step === step.id).map(({ subject }) => subject);
    return step.kind === 'step' && subjects.length > 0 ? [{ step, subjects }] : [];
  });
  const kept = changed.filter(({ step }) => step.destroys !== undefined && !destroysAgain(step.id));
  const again = changed.filter(one => !kept.includes(one));
  if (again.length === 0) return '';
  const ids = again.map(({ step }) => step.id);
  const more = ids.length > SHOWN ? `, and ${ids.length - SHOWN} more (kfs status --reasons)` : '';
  const interrupted = new Map<string, Set<string>>();
  for (const { step, subjects } of again)
    for (const subject of subjects)
      for (const service of step.restarts ?? [])
        interrupted.set(subject, (interrupted.get(subject) ?? new Set()).add(service));
  return [
    `${ids.length === 1 ? 'A finished step runs' : `${ids.length} finished steps run`} again, because the book or your plan has changed:`,
    `  ${ids.slice(0, SHOWN).join(', ')}${more}`,
    ...(interrupted.size > 0 ? ['Each of these services restarts, and is down for a few seconds:'] : []),
    ...[...interrupted].map(([subject, services]) => `  ${subject}: ${[...services].join(', ')}`),
    ...kept.map(
      ({ step }) => `Your data stays: ${step.id} has changed too, but it doesn't erase anything again.`,
    ),
    '',
  ].join('\n');
}
