/** The source of a chapter's page to its steps. Pure: no file is read, nothing is thrown for what an author can write. */

import { createHash } from 'node:crypto';
import { parseDuration } from '../../base/duration.ts';
import { allowanceOf } from './allowance.ts';
import { DEFAULT_SETTLE_MS, DEFAULT_TIMEOUT_MS, type ReadFence, readFence } from './attributes.ts';
import { exerciseFindings, withExercise } from './exercises.ts';
import { readFiles } from './files.ts';
import type { Finding } from './finding.ts';
import type { Check, Page, Step, StepKind } from './manifest.ts';
import { type ParsedChapter, parseChapter } from './parse.ts';
import { checkPairs } from './rules/check-pairs.ts';
import { fenceShape } from './rules/fence-shape.ts';
import { stepPlace } from './rules/step-place.ts';
import { strayFences } from './rules/stray-fences.ts';
import { slugOfFile } from './slug.ts';

/** What the outline says of a page; the rest is in its file. */
export interface PageInfo {
  slug: string;
  /** Slug of the chapter that it is a page of; default: its own. */
  chapter: string;
  /** As the outline has it; default: the frontmatter's. */
  title?: string;
  /** The roles of a runbook's hosts. */
  roles?: string[] | undefined;
}

/** One file: a chapter, or one page of a chapter. */
export interface CompiledChapter {
  page: Page;
  steps: Step[];
  findings: Finding[];
  parsed: ParsedChapter;
}

/** `file` is the path by which the book's places name it, e.g. `content/docs/one-machine/03-etcd.mdx`. */
export function compileChapter(source: string, file: string, info: Partial<PageInfo> = {}): CompiledChapter {
  const slug = info.slug ?? slugOfFile(file.replace(/^.*content\/docs\//, ''));
  const parsed = parseChapter(source, file);
  const read = parsed.fences.flatMap(fence => readFence(fence) ?? []);
  const checks = read.filter(one => one.kind === 'check');
  const steps = read
    .filter(one => one.kind !== 'check')
    .map(one => toStep(one, { page: slug, chapter: info.chapter ?? slug }, checkOf(one, checks)))
    .map(step => withExercise(step, parsed.exercises));
  const findings = [
    ...parsed.findings,
    ...read.flatMap(one => one.findings),
    ...read.flatMap(one => [...fenceShape(one), ...stepPlace(one, info.roles)]),
    ...strayFences(parsed.fences),
    ...checkPairs(read),
    ...parsed.exercises.flatMap(exercise => exerciseFindings(exercise, steps)),
  ];
  const title = info.title ?? asText(parsed.front.title);
  const description = asText(parsed.front.description);
  const allowMs = allowanceOf(source);
  const page: Page = { slug, title, description, file, allowMs, steps: steps.map(step => step.id) };
  return { page, steps, findings, parsed };
}

const asText = (value: unknown): string => (typeof value === 'string' ? value : '');

function checkOf(step: ReadFence, checks: readonly ReadFence[]): Check | undefined {
  const found =
    step.kind === 'step' || step.kind === 'event' ? checks.find(check => check.id === step.id) : undefined;
  return found && { text: found.fence.text, place: found.fence.place };
}

function toStep(read: ReadFence, at: Pick<Step, 'chapter' | 'page'>, check: Check | undefined): Step {
  const { fence } = read;
  const words = (name: string): string | undefined => {
    const value = read.values.get(name);
    return typeof value === 'string' && value !== '' ? value : undefined;
  };
  const duration = (name: string): number | undefined => parseDuration(words(name) ?? '') ?? undefined;
  const list = (name: string): string[] | undefined => words(name)?.trim().split(/\s+/);
  const when = list('when') ?? [];
  const reasons = list('optional') ?? [];
  const step: Omit<Step, 'digest'> = {
    id: read.id,
    kind: read.kind as StepKind,
    ...at,
    on: words('on') ?? '',
    ...optional('for', words('for')),
    needs: list('needs') ?? [],
    timeoutMs: duration('timeout') ?? DEFAULT_TIMEOUT_MS,
    settleMs: duration('settle') ?? DEFAULT_SETTLE_MS,
    reboots: read.values.has('reboots'),
    ...optional('destroys', words('destroys')),
    ...optional('handsMs', duration('hands')),
    ...optional('either', words('either')),
    ...optional('unless', words('unless')),
    ...(read.values.has('notrun') ? { notRun: true } : {}),
    ...(reasons.includes('lab') ? { labOnly: true } : {}),
    ...(read.values.has('later') ? { later: true } : {}),
    ...(when.length > 0 ? { when } : {}),
    ...(read.values.has('inturn') ? { turn: words('inturn') ?? read.id } : {}),
    ...(read.values.has('installs') ? { installs: true } : {}),
    ...optional('restarts', list('restarts')),
    ...optional('founds', words('founds')),
    ...(reasons.includes('drill') ? { drill: true } : {}),
    ...(reasons.includes('lesson') ? { lesson: true } : {}),
    ...(reasons.includes('example') ? { example: true } : {}),
    ...(reasons.includes('asked') ? { asked: true } : {}),
    ...optional('undoes', list('undoes')),
    ...(reasons.includes('allmachines') ? { allMachines: true } : {}),
    ...(reasons.includes('byhand') ? { byHand: true } : {}),
    text: fence.text,
    ...optional('check', check),
    variables: variablesOf([fence.text, check?.text, ...buildsOf(words('built'))].join('\n')),
    files: readFiles(fence.text).map(({ line, endLine: _end, sudo: _sudo, quoted: _quoted, ...file }) => ({
      ...file,
      place: { ...fence.place, line: fence.place.line + 1 + line },
    })),
    heading: fence.heading,
    place: fence.place,
  };
  return { ...step, digest: digestOf(step) };
}

const optional = <K extends string, V>(name: K, value: V | undefined): { [P in K]?: V } =>
  (value === undefined ? {} : { [name]: value }) as { [P in K]?: V };

/** Sorted names that a text uses. A name counts wherever it stands: it is cheap to be stale once too often. */
export const variablesOf = (text: string): string[] =>
  [...new Set(text.match(/\bKFS_[A-Z][A-Z0-9_]*\b/g) ?? [])].sort();

/** `built="etcd cni"`: what the step installs or starts. It depends on which build of these there is. */
const buildsOf = (components = ''): string[] =>
  components
    .split(/\s+/)
    .filter(Boolean)
    .map(component => `KFS_BUILD_${component.replaceAll('-', '_').toUpperCase()}`);

/** What makes a step another step: what it does and where, not how long it may take. */
export function digestOf(step: Omit<Step, 'digest'>): string {
  const parts = [
    // Without a check, an event and a show run alike, so a run of one is a run of the other.
    step.kind === 'event' && !step.check ? 'show' : step.kind,
    step.on,
    step.for ?? '',
    step.handsMs !== undefined,
    step.reboots,
    step.destroys !== undefined,
    step.text,
    step.check?.text ?? '',
  ];
  return createHash('sha256').update(JSON.stringify(parts)).digest('hex');
}
