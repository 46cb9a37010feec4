/** `hooks` in `book.yaml`: which steps a command runs for a purpose of its own. */
import type { Place } from '../../base/errors.ts';
import type { Finding } from './finding.ts';
import type { Hooks, Step } from './manifest.ts';

export interface WrittenHooks {
  steps: Record<string, unknown>;
  place: Place;
}

/** Released editions have no `hooks`, and `--book` must still open them. */
const RELEASED: Hooks = { config: 'os-config', remove: 'scale-gone' };
const NAMES: string[] = [
  'config',
  'remove',
  'examples',
  'rebuild',
  'seal',
  'rekey',
  'volumes',
  'reserves',
] satisfies (keyof Hooks)[];

export function hooksOf(written: WrittenHooks | undefined, steps: readonly Step[]): Hooks {
  const valid = Object.entries(written?.steps ?? RELEASED).filter(
    ([name, id]) => NAMES.includes(name) && steps.some(step => step.id === id),
  );
  return Object.fromEntries(valid);
}

export function hookFindings(written: WrittenHooks | undefined, valid: Hooks): Finding[] {
  if (!written) return [];
  return Object.entries(written.steps)
    .filter(([name]) => !Object.hasOwn(valid, name))
    .map(([name, id]) => ({
      place: written.place,
      rule: 'hooks',
      what: NAMES.includes(name)
        ? `the hook \`${name}\` names \`${id}\`, which is no step`
        : `there is no hook \`${name}\``,
      why: "the command that needs the step wouldn't find it",
      mend: `name a step of this book for ${NAMES.join(' or ')}`,
    }));
}
