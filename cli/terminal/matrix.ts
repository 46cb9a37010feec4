/** The matrix of `kfs status`: a column for each machine, or, where they don't fit, a count for each state. */
import { stripVTControlCharacters } from 'node:util';
import type { Manifest } from '../../runner/book/manifest.ts';
import type { Cell, CellStatus } from '../../runner/events.ts';
import { countNote, progressOf, progressWords } from '../../runner/progress.ts';
import { paint } from '../context.ts';

export const SIGN: Record<CellStatus, string> = {
  todo: paint('dim', '·'),
  running: paint('cyan', '▶'),
  done: paint('green', '✔'),
  failed: paint('red', '✘'),
  stale: paint('yellow', '≠'),
  drifted: paint('yellow', '~'),
  lost: paint('yellow', '…'),
  interrupted: paint('yellow', '↯'),
  skipped: paint('dim', '–'),
  hands: paint('yellow', '⌛'),
};

const LEGEND =
  '· todo  ▶ running  ✔ done  ✘ failed  – skipped  ≠ stale  ~ drifted  … lost  ↯ interrupted  ⌛ waiting for you';

/** So many machines in the same state are named one by one; more are counted. */
const NAMED = 4;

export function matrixText(manifest: Manifest, cells: Cell[], columns: number): string {
  const subjects = [...new Set(cells.map(cell => cell.subject))];
  const byStep = Map.groupBy(cells, cell => cell.step);
  const width = Math.max(...[...byStep.keys()].map(id => id.length), 4) + 2;
  const wide = (name: string) => Math.max(name.length, 2) + 2;
  const fits = 2 + width + subjects.reduce((sum, name) => sum + wide(name), 0) <= columns;
  const column = (mine: Cell[], name: string) => {
    const cell = mine.find(({ subject }) => subject === name);
    return (cell ? SIGN[cell.status] : ' ') + ' '.repeat(wide(name) - 1);
  };
  const row = (mine: Cell[]) => (fits ? subjects.map(name => column(mine, name)).join('') : counted(mine));
  const heading = `  ${''.padEnd(width)}${subjects.map(name => name.padEnd(wide(name))).join('')}`.trimEnd();
  const lines = manifest.chapters.flatMap(chapter => {
    const steps = manifest.steps.filter(step => step.chapter === chapter.slug && byStep.has(step.id));
    if (steps.length === 0) return [];
    const progress = progressOf(steps, id => byStep.get(id)!);
    return [
      '',
      `${paint('bold', `${chapter.number} ${chapter.title}`.trim())}  ${progressWords(progress)}`,
      ...(fits ? [paint('dim', heading)] : []),
      ...steps.map(step =>
        noted(`  ${step.id.padEnd(width)}${row(byStep.get(step.id)!)}`, countNote(step), columns),
      ),
    ];
  });
  return `${[...lines, '', paint('dim', LEGEND)].join('\n')}\n`;
}

/** The note is left out where it would wrap the line. */
function noted(line: string, note: string, columns: number): string {
  const fits = stripVTControlCharacters(line).length + note.length + 2 <= columns;
  return note && fits ? `${line}  ${paint('dim', note)}` : line.trimEnd();
}

/** What most machines have in common comes first; the few that differ have their names. */
function counted(cells: Cell[]): string {
  const groups = [...Map.groupBy(cells, cell => cell.status)].sort(([, a], [, b]) => b.length - a.length);
  return groups
    .map(([status, { length }], index) => {
      const names = cells.filter(cell => cell.status === status).map(({ subject }) => subject);
      const few = length <= NAMED && (index > 0 || groups.length === 1);
      return `${SIGN[status]} ${few ? names.join(' ') : length}`;
    })
    .join('   ');
}
