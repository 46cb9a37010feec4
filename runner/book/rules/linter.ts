/** How the rules give texts to a linter, and how they find its lines and columns in the page again. */
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Place } from '../../../base/errors.ts';
import type { Finding } from '../finding.ts';
import { type InnerProgram, innerPrograms } from '../shell/inner-programs.ts';
import type { StepText } from './rule.ts';

export interface Linted {
  findings: Finding[];
  /** Why the linter didn't look at the texts, if it didn't. */
  notice?: string;
}

/** One file for a linter. */
export interface Source {
  text: string;
  /** For a finding: "the check of `etcd-start`". */
  name: string;
  /** Both count from 1, as linters do. */
  placeOf(line: number, column: number): Place;
}

/** The rules ask once for each language. */
const found = new WeakMap<StepText, InnerProgram[]>();

export function programsInside(step: StepText, language: InnerProgram['language']): Source[] {
  const programs = found.get(step) ?? innerPrograms(step.text);
  found.set(step, programs);
  return programs
    .filter(program => program.language === language)
    .map(program => {
      const header = headerOf(program);
      const text = header + program.text;
      return {
        text,
        name: `a script inside ${step.isCheck ? 'the check of ' : ''}\`${step.step.id}\``,
        placeOf(line, column) {
          const above = text.split('\n').slice(0, line - 1);
          const offset = above.reduce((sum, each) => sum + each.length + 1, column - 1) - header.length;
          const within = Math.max(0, Math.min(offset, program.text.length - 1));
          return step.at(program.origins[within] ?? 0);
        },
      };
    });
}

/** shellcheck takes the dialect and the options from the first line. */
const headerOf = ({ language, text, exitsOnError }: InnerProgram): string =>
  language === 'python' || text.startsWith('#!') ? '' : `#!/bin/${language}${exitsOnError ? ' -e' : ''}\n`;

/** Each source is a file whose name is its index. A status other than 0 is no error: the linter found something. */
export async function runOn(sources: readonly Source[], program: string, options: string[]) {
  // Every command compiles the book, but only lint gets here.
  const { execa } = await import('execa');
  await using folder = await mkdtempDisposable(join(tmpdir(), 'kfs-lint-'));
  const cwd = folder.path;
  await Promise.all(sources.map(({ text }, index) => writeFile(join(cwd, String(index)), text)));
  const files = sources.map((_, index) => String(index));
  return await execa(program, [...options, ...files], { cwd, stdin: 'ignore', reject: false });
}
