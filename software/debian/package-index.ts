/** The file `Packages` of a Debian suite. */
import { KfsError } from '../../base/errors.ts';

export interface DebianPackage {
  name: string;
  version: string;
  /** Below the base of the archive. */
  path: string;
  sha256: string;
  essential: boolean;
  /** For each dependency, its alternatives. Versions are left out, because the packages of a release fit together. */
  depends: string[][];
  provides: string[];
}

/** The first line of a field, or the empty string. */
export const field = (stanza: string, name: string): string =>
  stanza.match(new RegExp(`(?:^|\\n)${name}: *(.*)`))?.[1] ?? '';

const relations = (text: string): string[][] =>
  text
    .split(',')
    .filter(relation => relation.trim())
    .map(relation => relation.split('|').map(choice => choice.trim().replace(/[ :(].*/, '')));

export const parseIndex = (text: string): DebianPackage[] =>
  text
    .split('\n\n')
    .filter(stanza => stanza.trim())
    .map(stanza => ({
      name: field(stanza, 'Package'),
      version: field(stanza, 'Version'),
      path: field(stanza, 'Filename'),
      sha256: field(stanza, 'SHA256'),
      essential: field(stanza, 'Essential') === 'yes',
      depends: relations(`${field(stanza, 'Pre-Depends')},${field(stanza, 'Depends')}`),
      provides: relations(field(stanza, 'Provides')).flat(),
    }));

/** The essential packages and the named ones, with all that they depend on. Of several versions, the last is the newest. */
export function withDependencies(index: DebianPackage[], names: string[]): DebianPackage[] {
  const byName = new Map(index.map(item => [item.name, item]));
  const essential = index.filter(item => item.essential).map(item => item.name);
  const queue = [...essential, ...names].map(name => [name]);
  const satisfied = new Set<string>();
  const chosen: DebianPackage[] = [];
  for (const choices of queue) {
    if (choices.some(name => satisfied.has(name))) continue;
    const found =
      choices.map(name => byName.get(name)).find(Boolean) ??
      index.findLast(item => item.provides.some(name => choices.includes(name)));
    if (!found)
      throw new KfsError('software-invalid', `Debian has no package ${choices.join(' or ')}`, {
        next: 'get a newer edition of the book',
      });
    chosen.push(found);
    for (const name of [found.name, ...found.provides]) satisfied.add(name);
    queue.push(...found.depends);
  }
  return chosen;
}
