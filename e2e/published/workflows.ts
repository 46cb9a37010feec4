/** The workflows in `.github/`, so that tests run their very commands. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { CHECKOUT } from '../../runner/state.ts';

const FOLDER = join(CHECKOUT, '.github', 'workflows');

const permissions = z.record(z.string(), z.enum(['read', 'write']));
const step = z.object({
  run: z.string().optional(),
  uses: z.string().optional(),
  with: z.record(z.string(), z.unknown()).optional(),
});
const job = z.object({
  permissions,
  'timeout-minutes': z.number().max(360),
  strategy: z.object({ matrix: z.record(z.string(), z.string().or(z.array(z.string()))) }).optional(),
  steps: z.array(step),
});
const workflow = z.object({
  on: z.record(z.string(), z.unknown()),
  permissions,
  jobs: z.record(z.string(), job),
});

export const WORKFLOWS = Object.fromEntries(
  readdirSync(FOLDER).map(file => [
    file.replace('.yml', ''),
    workflow.parse(parse(readFileSync(join(FOLDER, file), 'utf8'))),
  ]),
);

/** Without the command that prepares GitHub's runner. */
export const commandsOf = (name: string, job: string): string[] =>
  WORKFLOWS[name]!.jobs[job]!.steps.flatMap(({ run }) =>
    run && run !== '.ci/prepare-container' ? [run] : [],
  );
