/** shellcheck takes most of lint's time, so the texts that have passed the linters are remembered. */
import { createHash } from 'node:crypto';
import { z } from 'zod';
import { readJsonIfIntact } from '../../../base/json-file.ts';
import { replaceFile } from '../../../base/replace-file.ts';
import { digestOf } from '../manifest-cache.ts';
import type { Linted } from './linter.ts';
import type { StepText } from './rule.ts';

/** The code that decides what the linters see, and which of their findings count. */
const CALLERS = ['../../../package.json', '../shell/*.ts', '{linter,passed,*-programs}.ts'];

const passedSchema = z.object({ keys: z.array(z.string()), notices: z.array(z.string()) });

/**
 * Gives `lint` only the texts that `file` doesn't list for these versions of the `programs`. Only a run without findings
 * is remembered, with its notices of missing programs. A file that can't be read or written only costs time.
 */
export async function unlessPassed(
  file: string,
  programs: string[],
  texts: readonly StepText[],
  lint: (texts: readonly StepText[]) => Promise<Linted[]>,
): Promise<Linted[]> {
  const { execa } = await import('execa');
  const asked = await Promise.all(programs.map(name => execa(name, ['--version'], { reject: false })));
  const versions = [digestOf(import.meta.dirname, CALLERS), ...asked.map(({ stdout }) => stdout)];
  const linters = createHash('sha256').update(versions.join('\0'));
  const keys = texts.map(({ text }) => linters.copy().update(`\0${text}`).digest('hex'));
  let earlier: z.infer<typeof passedSchema> | undefined;
  try {
    earlier = readJsonIfIntact(file, passedSchema);
  } catch {}
  const passed = new Set(earlier?.keys);
  const others = texts.filter((_, index) => !passed.has(keys[index]!));
  const linted = await lint(others);
  const findings = linted.flatMap(one => one.findings);
  const spared = earlier && others.length < texts.length ? earlier.notices : [];
  const notices = [...new Set([...spared, ...linted.flatMap(({ notice }) => notice ?? [])])];
  try {
    if (findings.length === 0) replaceFile(file, JSON.stringify({ keys, notices }));
  } catch {}
  return [{ findings }, ...notices.map(notice => ({ findings: [], notice }))];
}
