/** The options that `kfs bench` passes on to each benchmark. */
import { parseArgs } from 'node:util';

const text = { type: 'string' } as const;

export const OPTIONS = parseArgs({
  options: { against: text, state: text, only: { ...text, multiple: true } },
}).values;

export const isWanted = (name: string): boolean => OPTIONS.only?.some(part => name.includes(part)) ?? true;
