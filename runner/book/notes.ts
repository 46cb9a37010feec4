/**
 * Explanations inside a step's listing. Each names its line by a piece of that line's text, so it stays in place when
 * the step is edited. They're no part of the step: the manifest and the digest know nothing of them.
 */
import type { MdastNode } from 'satteri';
import type { Finding } from './finding.ts';
import type { Step } from './manifest.ts';
import type { NoteItem, ParsedChapter } from './parse.ts';

export interface Note {
  /** The line of the step above which it appears, from 0. */
  line: number;
  content: MdastNode[];
}

export interface PlacedNotes {
  /** By the step's id, in the order of the lines. */
  notes: Map<string, Note[]>;
  findings: Finding[];
}

/** Lines that belong to the line below them. */
const LEADS = /^\s*(?:#(?!!)|apiVersion:)/;

export function placeNotes({ parsed, steps }: { parsed: ParsedChapter; steps: Step[] }): PlacedNotes {
  const placed: PlacedNotes = { notes: new Map(), findings: [] };
  const refuse = (place: Finding['place'], what: string, mend: string): void => {
    placed.findings.push({
      place,
      rule: 'note',
      what,
      why: 'a note appears above one line of its step',
      mend,
    });
  };
  for (const { of, place, items } of parsed.notes) {
    const step = steps.find(({ id }) => id === of);
    if (!step)
      refuse(place, `this page has no step \`${of}\``, 'write <Notes of="ID"> on the page of the step');
    else if (!items)
      refuse(place, `the notes of \`${of}\` aren't one list`, 'write a list between blank lines');
    else {
      const notes = placed.notes.get(of) ?? [];
      for (const item of items) {
        const line = lineFor(item, step, notes.at(-1));
        if (typeof line === 'number') notes.push({ line, content: item.content });
        else refuse(item.place, line.what, line.mend);
      }
      placed.notes.set(of, notes);
    }
  }
  return placed;
}

function lineFor({ anchor }: NoteItem, step: Step, above?: Note): number | Pick<Finding, 'what' | 'mend'> {
  if (anchor === undefined)
    return { what: 'this note names no line', mend: 'begin it with text of the line, in backticks' };
  const lines = step.text.split('\n');
  const matching = (test: (line: string) => boolean) => lines.flatMap((line, at) => (test(line) ? [at] : []));
  const found =
    [
      matching(line => line === anchor),
      matching(line => line.trim() === anchor),
      matching(line => line.includes(anchor)),
    ].find(({ length }) => length > 0) ?? [];
  let [line] = found;
  if (line === undefined)
    return { what: `no line of \`${step.id}\` contains \`${anchor}\``, mend: 'copy text from the line' };
  if (found.length > 1)
    return {
      what: `${found.length} lines of \`${step.id}\` contain \`${anchor}\``,
      mend: 'copy more of the line, or all of it',
    };
  while (LEADS.test(lines[line - 1] ?? '')) line--;
  if (above && line <= above.line)
    return {
      what: `the line with \`${anchor}\` isn't below that of the previous note`,
      mend: 'write the notes in the order of their lines, one for each line',
    };
  return line;
}
