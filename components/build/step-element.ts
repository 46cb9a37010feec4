/**
 * A step as it stands on the page: `<kfs-step>` around the figure of its text, its check folded away, and a line
 * that says where it runs. It reads fully without a script; the runner's custom element adds the rest.
 */
import type { Step } from '../../runner/book/manifest.ts';
import type { Note } from '../../runner/book/notes.ts';
import { element, type PageNode, text } from './nodes.ts';
import { hintWords, noticeWords, recordWords, type StepRecord, whereWords } from './words.ts';

/** How a step looks. Nothing of this is in its digest. */
export interface Display {
  /** What the code frame gets to read of the fence's meta: a title, never a step's attributes. */
  frame: string;
  /** The text talks about the output, so it's open. That of a step without a check always is. */
  output: boolean;
  notes: Note[];
  /** The lines that repeat an earlier step's hardening block, from 0. */
  repeats?: { step: string; lines: number[] };
}

export function stepElement(
  step: Step,
  display: Display,
  page: { several: boolean },
  record?: StepRecord,
): PageNode {
  const check = step.check
    ? [
        element('details', { class: 'kfs-check' }, [
          element('summary', {}, [text('The check')]),
          code(step.check.text),
        ]),
      ]
    : [];
  return element('kfs-step', attributesOf(step), [
    listingOf(step, display),
    ...check,
    ...outputOf(step, record, display.output || (!step.check && step.kind !== 'gate')),
    metaOf(step, page, record),
  ]);
}

/** The notes follow the whole text, and `styles/listing.css` shows each above its lines. */
function listingOf(step: Step, { frame: title, notes, repeats }: Display): PageNode {
  const frame = repeats
    ? `${title} repeats="${repeats.step}" repeated="${repeats.lines.join()}"`.trim()
    : title;
  if (notes.length === 0) return code(step.text, frame);
  const lines = step.text.split('\n');
  const items = notes.map(({ line, content }) =>
    element('li', { style: `order:${2 * line}`, ...(line === 0 && { class: 'first' }) }, [
      element('span', { class: 'sr-only', 'data-pagefind-ignore': '' }, [
        text(`From line ${line + 1}, ${lines[line]?.trim()}: `),
      ]),
      ...(content as PageNode[]),
    ]),
  );
  return element('div', { class: 'kfs-listing' }, [
    code(step.text, `${frame} cuts="${notes.map(({ line }) => line).join()}"`.trim()),
    element('ol', { class: 'kfs-notes' }, items),
  ]);
}

/** The contract with `components/browser`: what the custom element knows of its step. */
export function attributesOf(step: Step): Record<string, string> {
  return {
    id: `step-${step.id}`,
    role: 'group',
    'aria-label': `${step.drill && step.kind === 'show' ? 'Drill' : KIND_WORDS[step.kind]} ${step.id}`,
    'data-step': step.id,
    'data-kind': step.kind,
    'data-digest': step.digest,
    'data-on': step.on,
    ...(step.for ? { 'data-for': step.for } : {}),
    ...(step.destroys ? { 'data-destroys': step.destroys } : {}),
    ...(step.handsMs === undefined
      ? {}
      : { 'data-hands': '', 'data-minutes': String(Math.round(step.handsMs / 6000) / 10) }),
    ...(step.either ? { 'data-either': step.either } : {}),
    ...(step.notRun ? { 'data-notrun': '' } : {}),
  };
}

const KIND_WORDS = {
  step: 'Step',
  event: 'One-time step',
  show: 'Read-only step',
  gate: 'Requirement',
} as const;

function metaOf(step: Step, page: { several: boolean }, record: StepRecord | undefined): PageNode {
  const recorded = recordWords(step, record);
  return element('p', { class: 'kfs-meta' }, [
    element('code', { class: 'kfs-id' }, [text(step.id)]),
    text(' '),
    element('span', { class: 'kfs-where' }, [text(whereWords(step))]),
    ...noticeWords(step, page).flatMap(words => [
      text(' '),
      element('span', { class: 'kfs-notice' }, [text(words)]),
    ]),
    ...hintWords(step).map(words => text(` ${words}`)),
    ...(recorded ? [text(' '), element('span', { class: 'kfs-recorded' }, [text(recorded)])] : []),
  ]);
}

/** What the recorded run printed; only of this very text. */
function outputOf(step: Step, record: StepRecord | undefined, open: boolean): PageNode[] {
  if (!record?.output?.trim() || record.digest !== step.digest) return [];
  return [
    element('details', { class: 'kfs-output', 'data-pagefind-ignore': '', ...(open && { open: 'open' }) }, [
      element('summary', {}, [text('Output in the recorded run')]),
      // On a phone it scrolls, so that its columns stay in line, and so the keyboard must reach it.
      element('pre', { tabindex: '0', style: `--columns:${columnsOf(record.output)}` }, [
        element('samp', {}, verbatim(record.output)),
      ]),
    ]),
  ];
}

/** Markdown drops the spaces around a line break within a text node, so each line and each break is a node of its own. */
const verbatim = (output: string): PageNode[] => output.split(/(\n)/).filter(Boolean).map(text);

/** With more columns, the type would become too small. Such lines wrap instead. */
const MOST_COLUMNS = 134;

/** The page sets the output small enough for this many columns, so that a wide table keeps its rows. */
const columnsOf = (output: string): number =>
  Math.max(1, ...output.split('\n').map(line => (line.length > MOST_COLUMNS ? 0 : line.length)));

const code = (source: string, meta = ''): PageNode => ({
  type: 'code',
  lang: 'sh',
  meta: meta || null,
  value: source.replace(/\n$/, ''),
});
