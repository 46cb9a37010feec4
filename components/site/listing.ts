/** The lines of a code block, prepared for `styles/listing.css`: files within a step, long lines, and room for notes. */
import type { ExpressiveCodePlugin } from '@astrojs/starlight/expressive-code';
import {
  addClassName,
  type Element,
  type ElementContent,
  getClassNames,
  h,
  select,
} from '@astrojs/starlight/expressive-code/hast';
import { embeddedIn } from '../../runner/book/shell/embedded.ts';
import { lineOf } from '../../runner/book/shell/tree.ts';
import { LEAST_REPEATED } from '../build/hardening.ts';

/** Shorter lines wrap only on a phone, where there is no room to keep words whole. */
const MAY_WRAP = 76;
/** A word that a browser would break at its hyphen, and that fits on a phone's line. */
const HYPHENATED = /((?<!\S)(?=\S{2,24}(?!\S))\S*-\S+)/;

export const listing: ExpressiveCodePlugin = {
  name: 'listing',
  hooks: {
    postprocessRenderedLine({ line, renderData }) {
      if (line.text === '') addClassName(renderData.lineAst, 'blank');
      if (line.text.length > MAY_WRAP) keepWordsWhole(renderData.lineAst);
    },
    postprocessRenderedBlock({ codeBlock, renderData }) {
      const code = select('pre > code', renderData.blockAst);
      if (!code || codeBlock.language !== 'sh') return;
      markInnerLines(code, codeBlock.code);
      const numbers = (name: string) => codeBlock.metaOptions.getString(name)?.split(',').map(Number);
      const repeated = new Set(numbers('repeated')?.map(line => code.children[line]));
      const cuts = numbers('cuts');
      if (cuts) cut(code, cuts);
      const origin = codeBlock.metaOptions.getString('repeats');
      if (origin)
        for (const piece of cuts ? code.children : [code]) foldRepeats(piece as Element, repeated, origin);
    },
  },
};

/** After a break at a hyphen, nobody could tell whether a space belongs there. */
function keepWordsWhole(element: Element): void {
  element.children = element.children.flatMap((child): ElementContent[] => {
    if (child.type === 'element') keepWordsWhole(child);
    if (child.type !== 'text') return [child];
    return child.value
      .split(HYPHENATED)
      .map((value, index) => (index % 2 === 1 ? h('span.whole', value) : { type: 'text', value }));
  });
}

/** The lines of each here-document. */
function markInnerLines(code: Element, text: string): void {
  for (const { at, text: body } of embeddedIn(text)) {
    const first = lineOf(text, at);
    if (first.column > 0) continue;
    for (const line of code.children.slice(first.line, lineOf(text, at + body.length).line))
      if (line.type === 'element') addClassName(line, 'inner');
  }
}

/**
 * Groups the lines into pieces that begin at the given lines, from 0. All stay in one `<pre>`, so a selection holds
 * only code. The notes are elsewhere in the page, and `order` shows each of them above its piece.
 */
function cut(code: Element, cuts: number[]): void {
  const starts = [...new Set([0, ...cuts])];
  code.children = starts.map((start, index) =>
    h('div.piece', { style: `order:${2 * start + 1}` }, code.children.slice(start, starts[index + 1])),
  );
}

/** In each paragraph, the repeated lines go behind one toggle. `styles/fold.css` hides them, but leaves them in a selection. */
function foldRepeats(parent: Element, repeated: Set<ElementContent | undefined>, origin: string): void {
  const paragraphs: ElementContent[][] = [[]];
  for (const line of parent.children) {
    paragraphs.at(-1)?.push(line);
    if (line.type === 'element' && getClassNames(line).includes('blank')) paragraphs.push([]);
  }
  parent.children = paragraphs.flatMap(lines => {
    const folded = lines.filter((line): line is Element => repeated.has(line));
    if (folded.length < LEAST_REPEATED) return lines;
    for (const line of folded) addClassName(line, 'repeated');
    const first = lines.findIndex(line => repeated.has(line));
    const ariaLabel = `${folded.length} lines of systemd hardening, as in the step ${origin}`;
    const toggle = h('details.not-content', h('summary', { ariaLabel }));
    return [...lines.slice(0, first), h('div.repeat', [toggle, ...lines.slice(first)])];
  });
}
