/** Which suites are run. */
import { KfsError } from '../../base/errors.ts';
import type { Suite } from './suite.ts';

export interface Choice {
  scope?: string[];
  full?: boolean;
  with?: string[];
  only?: string;
}

/** The suites that are named and those of the scopes; without either, the quick ones. `only` narrows the choice. */
export function chooseSuites(suites: Suite[], names: string[], choice: Choice = {}): Suite[] {
  const named = [...names, ...(choice.with ?? [])];
  const known = suites.map(({ name }) => name);
  const unknown = named.filter(name => !known.includes(name));
  if (unknown.length > 0) {
    const whole = suites.find(({ parts }) => parts?.includes(unknown[0]!));
    const next = whole ? `run kfs test ${whole.name} --only ${unknown[0]}` : `suites are ${known.join(', ')}`;
    throw new KfsError('usage', `there is no suite ${unknown.join(', ')}`, { next });
  }
  const scopes = choice.scope ?? (names.length > 0 ? [] : defaultScopes(choice));
  const chosen = suites.filter(({ name, scope }) => named.includes(name) || scopes.includes(scope));
  const { only } = choice;
  if (only === undefined) return chosen;
  const matching = chosen.filter(suite => suite.matches?.(only));
  if (matching.length > 0) return matching;
  const others = suites.filter(suite => suite.matches?.(only)).map(({ name }) => name);
  throw new KfsError('usage', `no test of these suites matches ${only}`, {
    next:
      others.length > 0
        ? `run kfs test ${others.join(' ')} --only ${only}`
        : "give a part of a test file's path",
  });
}

/** Whoever asks for a file needn't know whether it needs a lab. */
function defaultScopes({ full, only }: Choice): string[] {
  // At its full length, the scope `book` is the suite `one-machine`.
  if (full) return ['quick', 'lab', 'full'];
  return only === undefined ? ['quick'] : ['quick', 'lab'];
}
