/**
 * Which words of a command line name machines, and which the book. A list option takes every word up to the next
 * option, so that in `--destroy n1 note` a step arrives among the machines; were it left there, nothing would be
 * named, which means the whole book.
 */

import { KfsError } from '../base/errors.ts';
import type { Manifest } from '../runner/book/manifest.ts';
import { namesIn } from '../runner/book/named.ts';
import type { Plan } from '../runner/plan.ts';

interface Known {
  manifest: Manifest;
  plan: Plan | null;
}

/** A list is undefined where its option was not given. */
export interface Words {
  what: string[];
  on?: string[] | undefined;
  destroy?: string[] | undefined;
}

/** Puts each word where it belongs; the first one behind an option is always a machine. */
export function sortWords({ manifest, plan }: Known, { what, on, destroy }: Words): Words {
  const inBook = namesIn(manifest);
  const machines = machinesOf(plan);
  const later = [...(on?.slice(1) ?? []), ...(destroy?.slice(1) ?? [])].filter(word => inBook.includes(word));
  const strays = later.filter(word => !machines.includes(word));
  const named = [...new Set([...what, ...strays])];
  if (named.length === 0 && later[0] !== undefined) throw unclear(later[0]);
  const left = (list: string[] | undefined) => list?.filter((word, at) => at === 0 || !strays.includes(word));
  return { what: named, on: left(on), destroy: left(destroy) };
}

const unclear = (word: string): KfsError =>
  new KfsError('usage', `${word} can mean a machine or a name in the book`, {
    next: `if you mean the book, write it before the options (kfs run ${word} --on …); if you mean the machine, write it directly after its option (--on ${word} …)`,
  });

/** `mayCome`: machines that nobody knows yet, if a plan may be written on the way. With a plan, none may come. */
export function assertMachines({ manifest, plan }: Known, names: string[], mayCome: string[] = []): void {
  const inBook = namesIn(manifest);
  const machines = [...machinesOf(plan), ...(plan ? [] : mayCome.filter(name => !inBook.includes(name)))];
  const wrong = names.find(name => !machines.includes(name));
  if (wrong === undefined) return;
  const next = plan
    ? `name one of these: ${machines.join(', ')}`
    : 'create a plan with `kfs plan init` (without a plan, only `workstation` exists)';
  throw new KfsError('usage', `there is no machine ${wrong}`, { next });
}

const machinesOf = (plan: Plan | null): string[] => [
  ...(plan?.machines.map(({ name }) => name) ?? []),
  'workstation',
];
