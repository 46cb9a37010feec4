/**
 * The Markdown plugin that puts each step of a chapter on its page. It compiles the chapter's own source with the
 * very compiler that makes the manifest, so that page and manifest cannot differ; a fence of a check and the
 * notes are taken from where they stand and put into their step.
 */
import { fileURLToPath } from 'node:url';
import { defineMdastPlugin, type MdastPluginEntry } from 'satteri';
import { formatError } from '../../base/errors.ts';
import { compileChapter } from '../../runner/book/chapter.ts';
import { BookError } from '../../runner/book/finding.ts';
import type { Step } from '../../runner/book/manifest.ts';
import { parseMeta } from '../../runner/book/meta.ts';
import { placeNotes } from '../../runner/book/notes.ts';
import { readRecord } from './record.ts';
import { type Display, stepElement } from './step-element.ts';

export interface StepsPluginOptions {
  /** Folder of the book; for `content/record.json`. */
  book: string;
}

/** For `satteri({ mdastPlugins: [stepsPlugin({ book })] })`. */
export function stepsPlugin({ book }: StepsPluginOptions): MdastPluginEntry {
  return ({ source, fileURL }) => {
    if (!/^\s*[>\s]*(`{3,}|~{3,})/m.test(source)) return null;
    const chapter = compileChapter(source, fileURL ? fileURLToPath(fileURL) : 'chapter.mdx');
    const { steps } = chapter;
    const { notes, findings: misplaced } = placeNotes(chapter);
    const findings = [...chapter.findings, ...misplaced];
    const record = readRecord(book);
    const [byPlace, checks] = placesOf(steps);
    const page = { several: steps.every(step => step.when?.includes('several')) };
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
        const display = { ...displayOf(node.meta ?? ''), notes: notes.get(step.id) ?? [] };
        return stepElement(step, display, page, record[step.id]) as never;
      },
      mdxJsxFlowElement(node, context) {
        if (node.name === 'Notes') context.removeNode(node);
      },
    });
  };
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
