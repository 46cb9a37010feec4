/** Which components a command is about. */
import { KfsError } from '../base/errors.ts';
import type { Component } from './component.ts';
import { formerName } from './former.ts';

/** Those named; nothing is all but the optional ones. Throws `usage` for a name that no component has. */
export function choose(all: Component[], names: string[], former: Component[] = []): Component[] {
  const known = [...all.map(component => component.name), ...former.map(formerName)];
  for (const name of names) {
    if (known.includes(name)) continue;
    throw new KfsError('usage', `there is no component ${name}`, { next: known.join(', ') });
  }
  return [
    ...all.filter(({ name, optional }) => (names.length === 0 ? !optional : names.includes(name))),
    ...former.filter(component => names.includes(formerName(component))),
  ];
}
