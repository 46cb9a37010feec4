/** Where the reader is, for `kfs status`: a line for each chapter, and the next step. */
import { adviceOn, type Fields } from '../../runner/book/conditions.ts';
import {
  type ChapterStanding,
  endWords,
  type Standing,
  standingWords,
  timeWords,
} from '../../runner/progress.ts';
import { paint } from '../context.ts';
import { SIGN } from './matrix.ts';

const SIGNS: Record<ChapterStanding['state'], string> = {
  absent: SIGN.skipped,
  todo: SIGN.todo,
  begun: SIGN.todo,
  running: SIGN.running,
  failed: SIGN.failed,
  worn: SIGN.stale,
  done: SIGN.done,
};

export function chaptersText({ chapters }: Standing): string {
  const titleOf = ({ number, title }: ChapterStanding) => `${number.padEnd(4)} ${title}`;
  const titles = Math.max(0, ...chapters.map(chapter => titleOf(chapter).length));
  const lines = chapters.map(chapter => {
    const left = chapter.leftMs > 0 ? paint('dim', `, ${timeWords(chapter.leftMs)} left`) : '';
    return `${SIGNS[chapter.state]} ${titleOf(chapter).padEnd(titles)}  ${chapter.words}${left}\n`;
  });
  return lines.join('');
}

export function nextText(standing: Standing, fields: Fields): string {
  const { next, route } = standing;
  const whole = `${route?.title ?? 'The whole book'}: ${standingWords(standing)}.\n`;
  const then = route ? `  → ${route.ending?.command ?? 'kfs health'}, or kfs route\n` : '';
  if (!next) return `${whole}${endWords(standing)}\n${then}`;
  const { step, cell, lacks, title, page } = next;
  const where = cell ? ` on ${cell.subject}${cell.status === 'todo' ? '' : ` (${cell.status})`}` : '';
  const command = cell
    ? `kfs run${route ? '' : ` ${page}`}`
    : lacks
      ? `${adviceOn(fields, lacks).next}. To do without, write \`${lacks}: none\``
      : 'kfs plan init';
  const isUnderWay = cell !== undefined && ['running', 'lost', 'hands'].includes(cell.status);
  return `${whole}Next: ${paint('bold', step)}${where}, in ${title}\n${isUnderWay ? '' : `  → ${command}\n`}`;
}
