/** When each long suite last passed as one command. The file is committed, so another computer can continue. */
import { join } from 'node:path';
import { z } from 'zod';
import { readJson } from '../../../base/json-file.ts';
import { replaceFile } from '../../../base/replace-file.ts';

export const PASSES = 'content/passes.json';

const passSchema = z.object({
  day: z.string(),
  minutes: z.number().optional(),
  edition: z.string().optional(),
  /** Ends in `-dirty` if the suite ran with uncommitted changes. */
  commit: z.string().optional(),
});
export type Pass = z.infer<typeof passSchema>;

export const editionOf = (checkout: string): string | undefined =>
  readJson(join(checkout, 'package.json'), z.object({ version: z.string() }), 'git restore package.json')
    ?.version;

export const readPasses = (checkout: string): Record<string, Pass> =>
  readJson(join(checkout, PASSES), z.record(z.string(), passSchema), `git restore ${PASSES}`) ?? {};

export function notePass(checkout: string, suite: string, pass: Pass): void {
  replaceFile(
    join(checkout, PASSES),
    `${JSON.stringify({ ...readPasses(checkout), [suite]: pass }, null, 2)}\n`,
  );
}
