/** From what a reader types to the items that it means. */
import type { ExplainedMachine, Item } from './model.ts';

/** A port as `ss` and the book print it: `22`, `:22`, `*:22`, `[::]:22`, `127.0.0.53%lo:53`, or `:::22`, with `/udp` or without. */
export const PORT = /^(?:[\w.*:%[\]-]*:)?(\d+)(?:\/(tcp|udp))?$/i;

/** A path, `:port`, a unit, a process by name or id, or a file's base name: the first of these that fits. */
export function itemsNamed({ items }: ExplainedMachine, typed: string): Item[] {
  const [, number, protocol = ''] = PORT.exec(typed) ?? [];
  const tests: ((item: Item) => boolean)[] = [
    ({ name }) => name === typed,
    ({ kind, name }) => kind === 'process' && name.endsWith(`[${typed}]`) && !isPort(items, typed),
    ({ kind, name }) => kind === 'port' && name.startsWith(`:${Number(number)}/${protocol.toLowerCase()}`),
    ({ kind, name }) => kind === 'unit' && name.replace(/(@[^@]*)?\.\w+$/, '') === typed,
    ({ kind, name }) => kind === 'unit' && name === `${typed}.service`,
    ({ kind, name }) => kind === 'process' && name.replace(/\[\d+\]$/, '') === typed,
    ({ kind, name }) => kind === 'file' && name.endsWith(`/${typed}`),
  ];
  return tests.map(test => items.filter(test)).find(found => found.length > 0) ?? [];
}

/** A bare number that is both means the port. The process still has its full name, such as `sshd[22]`. */
const isPort = (items: Item[], number: string): boolean =>
  items.some(({ name }) => name.startsWith(`:${number}/`));

/** The items in whose name, purpose, origin, or public text every word occurs. */
export function search({ items, origins }: ExplainedMachine, query: string): Item[] {
  const words = query.toLowerCase().split(/\s+/).filter(Boolean);
  return items.filter(item => {
    const origin = origins[item.origin ?? -1];
    const contents = item.kind === 'file' ? [item.text, ...Object.values(item.certificate ?? {})] : [];
    const text = [item.name, item.purpose, origin?.name, ...contents].join('\n').toLowerCase();
    return words.every(word => text.includes(word));
  });
}
