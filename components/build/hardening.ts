/** Most systemd units in the book repeat the same restrictions. The first unit explains them, and the others fold them. */
import type { Step } from '../../runner/book/manifest.ts';

export interface Hardening {
  /** The step that has the block first. */
  step: string;
  lines: string[];
}

/** Fewer lines aren't worth a fold. */
export const LEAST_REPEATED = 10;

const BLOCK = /^NoNewPrivileges=yes\n(?:[A-Z]\w+=.*\n)+/m;

export function firstHardening(steps: readonly Pick<Step, 'id' | 'text'>[]): Hardening | undefined {
  for (const { id, text } of steps) {
    const lines = BLOCK.exec(text)?.[0].trimEnd().split('\n') ?? [];
    if (lines.length >= LEAST_REPEATED) return { step: id, lines };
  }
  return undefined;
}

/** The lines, from 0, that the first block has too. Lines that differ stay in view. */
export function repeatedLines(
  { id, text }: Pick<Step, 'id' | 'text'>,
  first: Hardening | undefined,
): number[] {
  if (!first || first.step === id) return [];
  const repeated = text.split('\n').flatMap((line, at) => (first.lines.includes(line) ? [at] : []));
  return repeated.length >= LEAST_REPEATED ? repeated : [];
}
