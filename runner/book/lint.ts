/**
 * Everything that `kfs lint` refuses, wired: what keeps the book from compiling, then one rule a file. Each rule is
 * a function of what was read; this reads the folder and asks them all.
 */

import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join, sep } from 'node:path';
import type { CompiledChapter } from './chapter.ts';
import { type CompiledBook, readBook } from './compile.ts';
import { equivalentFindings } from './equivalent.ts';
import { type Finding, sortFindings } from './finding.ts';
import { type GlossaryTerm, readGlossary } from './glossary.ts';
import { placeNotes } from './notes.ts';
import { pagesOf } from './outline.ts';
import { isRead } from './parse.ts';
import { blackBox } from './rules/black-box.ts';
import { conditionFindings } from './rules/conditions.ts';
import { crlf } from './rules/crlf.ts';
import { drillFindings } from './rules/drills.ts';
import { earlyEnd } from './rules/early-end.ts';
import { exitOrSet } from './rules/exit-or-set.ts';
import { frontmatter } from './rules/frontmatter.ts';
import { hands } from './rules/hands.ts';
import { headings } from './rules/headings.ts';
import { type KnownSteps, knownStepFindings } from './rules/known-steps.ts';
import { links, type Site } from './rules/links.ts';
import { oneForm } from './rules/one-form.ts';
import { unlessPassed } from './rules/passed.ts';
import { pythonPrograms } from './rules/python-programs.ts';
import { changesInShow, foreignNamespaces } from './rules/read-only.ts';
import { referenceFindings } from './rules/references.ts';
import { type StepText, stepTexts, type TextRule } from './rules/rule.ts';
import { secrets } from './rules/secrets.ts';
import { shellPrograms } from './rules/shell-programs.ts';
import { tabs } from './rules/tabs.ts';
import { terms } from './rules/terms.ts';
import { trailingBlanks } from './rules/trailing-blanks.ts';
import { turnFindings } from './rules/turns.ts';
import { type KnownVariable, variables } from './rules/variables.ts';

export type { KnownVariable } from './rules/variables.ts';

export interface LintOptions {
  /** What a plan defines. */
  variables: readonly KnownVariable[];
  /** The fields that `when` may name. */
  fields?: string[];
  /** Only for the book that belongs to this runner. It also has to keep our own conventions. */
  known?: KnownSteps | undefined;
  /** The file that lists the texts that have passed the linters. It must not come with the book. */
  cache?: string;
  /** Program to use for shellcheck. */
  shellcheck?: string;
}

export interface LintResult {
  /** In reading order of files and lines. */
  findings: Finding[];
  /** What could not be looked at, and why. */
  notices: string[];
  /** How much was looked at. */
  chapters: number;
  steps: number;
}

export async function lintBook(dir: string, options: LintOptions): Promise<LintResult> {
  const book = await readBook(dir);
  const isOurs = options.known !== undefined;
  const all = [...book.chapters, ...book.pages];
  const texts = stepTexts(all);
  const textRules: TextRule[] = [
    trailingBlanks,
    tabs,
    exitOrSet,
    earlyEnd,
    variables(options.variables),
    ...(isOurs ? [oneForm, blackBox(all)] : []),
    secrets,
    hands,
  ];
  const glossary = readGlossary(join(dir, 'content', 'glossary.yaml'));
  const chapterRules = [
    crlf,
    headings,
    (chapter: CompiledChapter) => frontmatter(chapter, isOurs),
    links(await readSite(dir, book, glossary)),
    terms(glossary),
  ];
  const { shellcheck = 'shellcheck', cache } = options;
  const lint = (texts: readonly StepText[]) =>
    Promise.all([shellPrograms(texts, shellcheck), pythonPrograms(texts)]);
  const linted = await (cache
    ? unlessPassed(cache, ['bash', shellcheck, 'pyflakes3'], texts, lint)
    : lint(texts));
  return {
    findings: sortFindings([
      ...book.findings,
      ...all
        .filter(({ parsed }) => isRead(parsed))
        .flatMap(chapter => [
          ...chapterRules.flatMap(rule => rule(chapter)),
          ...placeNotes(chapter).findings,
        ]),
      ...texts.flatMap(text => textRules.flatMap(rule => rule(text))),
      ...linted.flatMap(({ findings }) => findings),
      ...conditionFindings(book.manifest, options.fields ?? [], book.outline.source?.file),
      ...turnFindings(book.manifest),
      ...drillFindings(book.manifest),
      ...book.manifest.steps.flatMap(changesInShow),
      ...(isOurs ? book.manifest.steps.flatMap(foreignNamespaces) : []),
      ...equivalentFindings(book.chapters),
      ...referenceFindings(book.outline, book.manifest),
      ...(options.known && book.findings.length === 0 ? knownStepFindings(options.known, book.manifest) : []),
    ]),
    notices: linted.flatMap(({ notice }) => notice ?? []),
    chapters: book.manifest.chapters.length,
    steps: book.manifest.steps.length,
  };
}

/** What links may lead to beside the chapters: files of `public/`, pages that are programs, terms of the glossary. */
async function readSite(dir: string, book: CompiledBook, glossary: GlossaryTerm[]): Promise<Site> {
  const programs = (await filesBelow(join(dir, 'pages')))
    .filter(path => path.endsWith('.astro'))
    .map(path => path.replace(/^_\w+\/|(\/?index)?\.astro$/g, ''));
  return {
    chapters: book.chapters,
    pages: book.pages,
    programs,
    unwritten: pagesOf(book.outline)
      .filter(page => page.file === undefined)
      .map(page => page.slug),
    files: await filesBelow(join(dir, 'public')),
    anchors: { 'appendices/glossary': glossary.map(({ id }) => id) },
  };
}

async function filesBelow(folder: string): Promise<string[]> {
  if (!existsSync(folder)) return [];
  return (await readdir(folder, { recursive: true })).map(path => path.split(sep).join('/'));
}
