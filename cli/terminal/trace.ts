/** A trace as text. */
import { piecesOf, secondsOf, sourceOf } from '../../cluster/observe/trace/excerpt.ts';
import type { ObjectChange, Trace, TraceEvent } from '../../cluster/observe/trace/model.ts';
import { paint } from '../context.ts';

const [TIME, LANE] = [9, 11];
const INDENT = ' '.repeat(TIME + LANE + 4);
const COLORS = {
  observed: 'bold',
  explained: 'bold',
  stopped: 'yellow',
  started: 'green',
  halted: 'red',
} as const;

export function traceText({ outcome, headline, events, notes }: Trace, verbose: boolean): string {
  const sign = outcome === 'responded' ? paint('green', '✔') : paint('red', '✘');
  return [
    ...events.flatMap(event => eventLines(event, verbose)),
    '',
    `${sign} ${paint('bold', headline)}`,
    ...(outcome === 'halted' ? ['  → kfs health'] : []),
    ...notes.map(note => `${paint('yellow', '!')} ${note}`),
  ].join('\n');
}

function eventLines(
  { kind, lane, ms, title, text, change, evidence, step }: TraceEvent,
  verbose: boolean,
): string[] {
  const time = ms === undefined ? '' : secondsOf(ms);
  const pieces = evidence && piecesOf(evidence, verbose).map(piece => piece.text);
  const line = pieces
    ?.join('')
    .trim()
    .replace(/\n+/g, verbose ? `\n${INDENT}` : ' ⏎ ');
  const details = [
    ...(verbose || kind === 'halted' ? [text] : []),
    ...(verbose && change ? changeLines(change) : []),
    ...(evidence ? [paint('dim', `${sourceOf(evidence)}: ${line}`)] : []),
    ...(kind === 'explained' ? [paint('dim', 'an explanation, not an observation')] : []),
    ...(verbose ? [paint('dim', `in the book: step ${step}`)] : []),
  ];
  return [
    `${time.padStart(TIME)}  ${paint('cyan', lane.padEnd(LANE))}  ${paint(COLORS[kind], title)}`,
    ...details.map(detail => INDENT + detail),
  ];
}

const changeLines = ({ kind, name, revision, fields }: ObjectChange): string[] => [
  `${kind} ${name}, revision ${revision}`,
  ...fields.flatMap(({ path, before, after }) => [
    ...(before === undefined ? [] : [paint('red', `- ${path}: ${before}`)]),
    ...(after === undefined ? [] : [paint('green', `+ ${path}: ${after}`)]),
  ]),
];
