/** The suites that an edition must pass, and which of them the edition in `package.json` has passed. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { editionOf, type Pass, readPasses } from './passes.ts';

const writtenSchema = z.strictObject({
  suite: z.string(),
  title: z.string(),
  tests: z.string(),
  untried: z.string().optional(),
});

export interface Requirement extends z.infer<typeof writtenSchema> {
  lastPass: Pass | undefined;
  isMet: boolean;
}

/** A book without `content/release.yaml` has none. */
export function requirementsOf(checkout: string): Requirement[] {
  const list = join(checkout, 'content/release.yaml');
  if (!existsSync(list)) return [];
  const written = z.array(writtenSchema).parse(parse(readFileSync(list, 'utf8')));
  const [passes, edition] = [readPasses(checkout), editionOf(checkout)];
  return written.map(one => {
    const lastPass = passes[one.suite];
    return { ...one, lastPass, isMet: edition !== undefined && lastPass?.edition === edition };
  });
}
