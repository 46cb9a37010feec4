/**
 * The Markdown plugin that puts each step of a chapter on its page. It compiles the chapter's own source with the
 * very compiler that makes the manifest, so that page and manifest cannot differ; a fence of a check and the
 * notes are taken from where they stand and put into their step.
 */
import { fileURLToPath } from 'node:url';
import { defineMdastPlugin, type MdastNode, type MdastPluginEntry } from 'satteri';
import { formatError } from '../../base/errors.ts';
import { compileChapter } from '../../runner/book/chapter.ts';
import { BookError } from '../../runner/book/finding.ts';
import type { Step } from '../../runner/book/manifest.ts';
import { parseMeta } from '../../runner/book/meta.ts';
import { placeNotes } from '../../runner/book/notes.ts';
import { TROUBLE_ANCHOR } from '../../runner/book/troubles.ts';
import { type Fold, foldElement, foldsByItself, troublesElement } from './fold.ts';
import { type Hardening, repeatedLines } from './hardening.ts';
import type { PageNode } from './nodes.ts';
import { readRecord } from './record.ts';
import { type Display, stepElement } from './step-element.ts';

export interface StepsPluginOptions {
  /** Folder of the book; for `content/record.json`. */
  book: string;
  hardening?: Hardening;
  /** Those of a runbook's hosts. */
  roles?: string[] | undefined;
}

/** For `satteri({ mdastPlugins: [stepsPlugin({ book })] })`. */
export function stepsPlugin({ book, hardening, roles }: StepsPluginOptions): MdastPluginEntry {
  return ({ source, fileURL }) => {
    if (!/^\s*[>\s]*(`{3,}|~{3,}|<Fold\b|#+ What can go wrong)/m.test(source)) return null;
    const chapter = compileChapter(source, fileURL ? fileURLToPath(fileURL) : 'chapter.mdx', { roles });
    const { steps } = chapter;
    const { notes, findings: misplaced } = placeNotes(chapter);
    const findings = [...chapter.findings, ...misplaced];
    const record = readRecord(book);
    const [byPlace, checks] = placesOf(steps);
    const page = { several: steps.every(step => step.when?.includes('several')) };
    const folded = new Set<Step>();
    return defineMdastPlugin({
      name: 'book-steps',
      options: { position: true },
      // Thrown here, not above: Astro adds the page's name to what a plugin throws.
      before: () => {
        if (findings.length > 0) throw new Error(formatError(new BookError(findings)));
      },
      code(node, context) {
        const start = node.position?.start;
        if (!start) return;
        const at = `${start.line}:${start.column}`;
        if (checks.has(at)) context.removeNode(node);
        const step = byPlace.get(at);
        if (!step) return;
        const lines = repeatedLines(step, hardening);
        const display = {
          ...displayOf(node.meta ?? ''),
          notes: notes.get(step.id) ?? [],
          ...(hardening && lines.length > 0 && { repeats: { step: hardening.step, lines } }),
        };
        const shown = stepElement(step, display, page, record[step.id]);
        const alone = !folded.has(step) && !step.exercise && foldsByItself(step, steps);
        return (alone ? foldElement({ title: `\`${step.id}\`` }, [step], [shown]) : shown) as never;
      },
      table(node) {
        const { headings } = chapter.parsed;
        const heading = headings.findLast(({ place }) => place.line < (node.position?.start.line ?? 0));
        const isWholePage = headings.length === 1 && steps.length === 0;
        if (heading?.anchor !== TROUBLE_ANCHOR || isWholePage) return;
        return troublesElement(node as PageNode, node.children.length - 1) as never;
      },
      mdxJsxFlowElement(node, context) {
        if (node.name === 'Notes') context.removeNode(node);
        if (node.name !== 'Fold' || !node.position) return;
        const { start, end } = node.position;
        const inside = steps.filter(({ place }) => place.line > start.line && place.line < end.line);
        for (const step of inside) folded.add(step);
        const fold = foldOf(node, `${chapter.parsed.file}:${start.line}`);
        const attended = fold.support && inside.find(step => step.destroys || step.handsMs !== undefined);
        if (attended)
          throw new Error(
            `${chapter.parsed.file}:${attended.place.line}: ${attended.id} needs the reader. Move it out of the support fold.`,
          );
        return foldElement(fold, inside, [...node.children] as PageNode[]) as never;
      },
    });
  };
}

function foldOf(node: MdastNode & { type: 'mdxJsxFlowElement' }, place: string): Fold {
  const [title, when, support] = ['title', 'when', 'support'].map(name => {
    const found = node.attributes.find(each => each.type === 'mdxJsxAttribute' && each.name === name);
    return found && (typeof found.value === 'string' ? found.value : '');
  });
  if (!title) throw new Error(`${place}: this fold has no title. Write <Fold title="…">.`);
  return { title, when, support: support !== undefined };
}

function placesOf(steps: readonly Step[]): [Map<string, Step>, Set<string>] {
  const at = ({ line, column }: { line: number; column: number }): string => `${line}:${column}`;
  const checks = steps.flatMap(step => (step.check ? [at(step.check.place)] : []));
  return [new Map(steps.map(step => [at(step.place), step])), new Set(checks)];
}

function displayOf(meta: string): Omit<Display, 'notes'> {
  return {
    frame: meta.match(/(?<=^|\s)title=("[^"]*"|'[^']*')(?=\s|$)/)?.[0] ?? '',
    output: parseMeta(meta).attributes.some(({ name }) => name === 'output'),
  };
}
