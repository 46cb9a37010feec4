/** Finds the rows of What can go wrong for a message, whatever names and numbers it has. The browser uses this, too. */
import type { Span, Trouble } from './manifest.ts';

const MOST_ROWS = 3;
/** Of a long output, only the end says why it failed. */
const MOST_CHARACTERS = 8000;
/** A row quotes these to say where its message appears. */
const COMMAND = /^(sudo|kubectl|kfs|ceph|rbd|ctr|crane|systemctl|kill) /;
/** Any program prints these, so they say nothing about a step of another chapter. */
const STOCK =
  /^((connection |operation )?timed out|(connection )?refused|permission denied|operation not permitted|not found|no such file or directory|no route to host|(bind: )?address already in use|(401 )?unauthorized|forbidden|unknown flag|overlaps)$/i;
const MACHINE = String.raw`[\w.-]+`;
const NUMBER = String.raw`\d[\d.]*`;

export const plainText = (spans: Span[]): string => spans.map(({ text }) => text).join('');

/** The best rows first. Of equally good ones, those of the `pages` go first. */
export function matchTroubles(troubles: Trouble[], output: string, pages: string[] = []): Trouble[] {
  const text = normal(output.slice(-MOST_CHARACTERS));
  const isNear = ({ page }: Trouble) => Number(pages.includes(page));
  return troubles
    .map(trouble => ({ trouble, score: scoreOf(trouble.seen, text, pages.length > 0 && !isNear(trouble)) }))
    .filter(({ score }) => score > 0)
    .sort((one, other) => other.score - one.score || isNear(other.trouble) - isNear(one.trouble))
    .slice(0, MOST_ROWS)
    .map(({ trouble }) => trouble);
}

/** How many letters of the row's quotations the text has. 0 unless one of those is a message. */
function scoreOf(seen: Span[], text: string, isElsewhere: boolean): number {
  const found = seen.filter(span => (span.code || span.emphasis) && patternOf(span.text).test(text));
  const hasMessage = found.some(
    span => isMessage(span.text, span === seen[0]) && !(isElsewhere && STOCK.test(span.text)),
  );
  return hasMessage ? found.reduce((sum, span) => sum + lettersIn(span.text), 0) : 0;
}

/** A single word counts only if it opens the row, or is a name such as `ImagePullBackOff`. */
function isMessage(quoted: string, opens: boolean): boolean {
  if (lettersIn(quoted) < 7 || (COMMAND.test(quoted) && !opens)) return false;
  return opens || quoted.includes(' ') || /^[A-Z]\w*[a-z_][A-Z]/.test(quoted);
}

const lettersIn = (text: string): number => text.replace(/\P{L}/gu, '').length;

/** A terminal may have broken the line, and a phone may have changed the quotation marks. */
const normal = (text: string): string =>
  text.toLowerCase().replace(/[‘’]/g, "'").replace(/[“”]/g, '"').replace(/\s+/g, ' ');

/** An ellipsis stands for anything. A number is free among words, but not if it's all that the row quotes. */
function patternOf(quoted: string): RegExp {
  const parts = normal(quoted)
    .split('…')
    .map(part => part.trim().replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
    .filter(Boolean)
    .map(part =>
      lettersIn(quoted) === 0
        ? part
        : part.replace(/\bn\d\b|\b\d+(?:\\\.\d+)*\b/g, word => (word.startsWith('n') ? MACHINE : NUMBER)),
    );
  return new RegExp(parts.join('.{0,300}?'));
}
