/** When each long suite last passed as one command. The file is committed, so another computer can go on. */
import { join } from 'node:path';
import { z } from 'zod';
import { readJson } from '../../../base/json-file.ts';
import { replaceFile } from '../../../base/replace-file.ts';

export const PASSES = 'content/passes.json';

const passSchema = z.object({
  day: z.string(),
  minutes: z.number().optional(),
  /** Of what it ran on. Only the suites of a release have one. */
  digest: z.string().optional(),
});
export type Pass = z.infer<typeof passSchema>;

export const readPasses = (checkout: string): Record<string, Pass> =>
  readJson(join(checkout, PASSES), z.record(z.string(), passSchema), `git restore ${PASSES}`) ?? {};

export function notePass(checkout: string, suite: string, pass: Pass): void {
  replaceFile(
    join(checkout, PASSES),
    `${JSON.stringify({ ...readPasses(checkout), [suite]: pass }, null, 2)}\n`,
  );
}
