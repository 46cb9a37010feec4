/** Rule `pyflakes`: syntax errors, undefined names, and unused names in the Python programs inside steps. */

import { installLine } from '../../../base/host-packages.ts';
import { type Linted, programsInside, runOn } from './linter.ts';
import type { StepText } from './rule.ts';

export const PYFLAKES_MISSING = `pyflakes3 isn't installed, so the Python scripts weren't checked (to install it: ${installLine([{ package: 'pyflakes3' }])})`;

/** `pyflakes`: the program to call; tests name another. */
export async function pythonPrograms(texts: readonly StepText[], pyflakes = 'pyflakes3'): Promise<Linted> {
  const sources = texts.flatMap(text => programsInside(text, 'python'));
  if (sources.length === 0) return { findings: [] };
  const result = await runOn(sources, pyflakes, []);
  if (result.code === 'ENOENT') return { findings: [], notice: PYFLAKES_MISSING };
  // Syntax errors go to standard error, and all other findings to standard output.
  const lines = `${result.stdout}\n${result.stderr}`.matchAll(/^(\d+):(\d+):(?:(\d+):?)? (.*)$/gm);
  const findings = [...lines].flatMap(([, file, line, column = '1', message = '']) => {
    const source = sources[Number(file)];
    if (!source) return [];
    return {
      place: source.placeOf(Number(line), Number(column)),
      rule: 'pyflakes',
      what: `a mistake in ${source.name}`,
      why: message,
      mend: 'fix the Python script',
    };
  });
  if (result.failed && findings.length === 0)
    throw new Error(`pyflakes failed: ${result.stderr || result.shortMessage}`);
  return { findings };
}
