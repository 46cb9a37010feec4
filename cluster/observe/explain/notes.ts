/** content/machine.yaml: what can't be derived from the steps. That file explains its own format. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { CHECKOUT } from '../../../runner/state.ts';

const exact = z
  .string()
  .refine(text => !text.includes('*'), 'a `*` would also account for things that are foreign');
const made = { by: z.string(), step: z.string().optional(), is: z.string() };

const schema = z.strictObject({
  created: z.array(z.strictObject({ path: exact, target: exact.optional(), ...made })).default([]),
  units: z.array(z.strictObject({ name: exact, login: z.boolean().optional(), ...made })).default([]),
  ports: z
    .array(
      z.strictObject({ port: z.string().regex(/^\d+(-\d+)?\/(tcp|udp)$/), holder: exact, is: z.string() }),
    )
    .default([]),
  directories: z.record(z.string(), z.string()).default({}),
  purposes: z.record(z.string(), z.string()).default({}),
  readers: z.record(z.string(), z.string()).default({}),
});

export type Notes = z.infer<typeof schema>;

export function readNotes(file = join(CHECKOUT, 'content', 'machine.yaml')): Notes {
  const { data, error } = schema.safeParse(parse(readFileSync(file, 'utf8')));
  if (data) return data;
  throw new KfsError('book-invalid', `${file}: ${z.prettifyError(error)}`, { next: 'correct the file' });
}

const PIECES: Record<string, string> = {
  '*': '[^/]*',
  '{': '(?:',
  ',': '|',
  '}': ')',
  '<n>': '\\d+',
  '<hex>': '[0-9a-f]+',
  '<uuid>': '[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}',
  '<id>': '[a-z0-9-]+',
};

export type Fits = (pattern: string, text: string) => boolean;

/** Matches the patterns of the notes, with a machine's variables in them. */
export function matcher(variables: Record<string, string>): Fits {
  const compiled = new Map<string, RegExp>();
  const piece = (text: string) =>
    PIECES[text] ?? (variables[text.slice(1)] ?? text).replace(/[^\w/]/g, character => `\\${character}`);
  return (pattern, text) => {
    if (!compiled.has(pattern))
      compiled.set(pattern, new RegExp(`^(?:${pattern.replace(/<\w+>|\$KFS_[A-Z_]+|[^\w/]/g, piece)})$`));
    return compiled.get(pattern)!.test(text);
  };
}

/** The value of the first pattern that fits. */
export const lookUp = (table: Record<string, string>, fits: Fits, text: string): string | undefined =>
  Object.entries(table).find(([pattern]) => fits(pattern, text))?.[1];
