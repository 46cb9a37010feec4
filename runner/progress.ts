/**
 * How far the reader is: the counts, the next step, and the time left. Pure, and without Node, so that the pages and
 * the terminal count alike.
 */
import { duration } from '../base/duration.ts';
import { conditionWords, SEVERAL } from './book/conditions.ts';
import { leavesOut } from './book/left-out.ts';
import type { Condition, Page, Route, Step } from './book/manifest.ts';
import type { Cell } from './events.ts';

export type CountedStep = Pick<
  Step,
  | 'id'
  | 'kind'
  | 'chapter'
  | 'page'
  | 'either'
  | 'notRun'
  | 'when'
  | 'labOnly'
  | 'drill'
  | 'lesson'
  | 'byHand'
  | 'asked'
>;
export type CountedPage = Pick<Page, 'slug' | 'title' | 'allowMs'>;
export interface CountedChapter {
  slug: string;
  number: string;
  title: string;
  pages: CountedPage[];
}
export type CellsOf = (step: string) => Cell[];

export interface Tally {
  total: number;
  done: number;
  /** Was done, and needs another look: stale or drifted. */
  worn: number;
  failed: number;
  running: number;
}

/** What counts once: a step, or a group of alternatives, on one subject. */
interface Unit {
  state: Exclude<keyof Tally, 'total'> | 'todo';
  members: { step: CountedStep; cell: Cell }[];
}

/** A read-only step proves nothing, and a step that we haven't run ourselves counts only as an alternative. */
const counts = (step: CountedStep): boolean =>
  step.kind !== 'show' && !leavesOut('count', step) && (!step.notRun || step.either !== undefined);

/** Tells a person why a step's row doesn't add to the count like the others. Empty if it does. */
export function countNote(step: CountedStep): string {
  if (!counts(step)) return step.kind === 'show' ? 'read-only, not counted' : 'not counted';
  return step.either === undefined ? '' : 'alternatives count once';
}

function unitsOf(steps: CountedStep[], cellsOf: CellsOf): Unit[] {
  const members = steps
    .filter(counts)
    .flatMap(step => cellsOf(step.id).map(cell => ({ step, cell })))
    .filter(({ cell }) => cell.status !== 'skipped');
  const groups = Map.groupBy(members, ({ step, cell }) => `${step.either ?? `#${step.id}`} ${cell.subject}`);
  return [...groups.values()].map(group => ({ state: stateOf(group), members: group }));
}

function stateOf(members: Unit['members']): Unit['state'] {
  const is = (...statuses: Cell['status'][]) => members.some(({ cell }) => statuses.includes(cell.status));
  if (is('done')) return 'done';
  if (is('running', 'hands')) return 'running';
  if (is('stale', 'drifted')) return 'worn';
  return is('failed', 'lost', 'interrupted') ? 'failed' : 'todo';
}

/** Each step counts once for each of its subjects. Of alternatives one is enough, so a group counts once. */
export function progressOf(steps: CountedStep[], cellsOf: CellsOf): Tally {
  const units = unitsOf(steps, cellsOf);
  const progress: Tally = { total: units.length, done: 0, worn: 0, failed: 0, running: 0 };
  for (const { state } of units) if (state !== 'todo') progress[state]++;
  return progress;
}

/** `5 of 12 proven, 1 failed`: for a line, a title, a screen reader. */
export function progressWords({ total, done, worn, failed, running }: Tally): string {
  if (total === 0) return 'nothing to run';
  const more = [
    running > 0 && `${running} running`,
    failed > 0 && `${failed} failed`,
    worn > 0 && `${worn} to check again`,
  ].filter(Boolean);
  return [`${done} of ${total} proven`, ...more].join(', ');
}

/** Exercises have a tally of their own. Empty without any. */
export function exerciseWords(cells: Cell[]): string {
  const states = cells.flatMap(({ exercise }) => exercise ?? []);
  if (states.length === 0) return '';
  const solved = states.filter(state => state === 'solved').length;
  const open = states.includes('broken') ? ' One is open, so your cluster is still broken.' : '';
  return `You have solved ${solved} of ${states.length} exercises.${open}`;
}

/** Why none of these steps has a subject. */
export function absenceWords(steps: CountedStep[], hasPlan: boolean): string {
  if (steps.length > 0 && steps.every(({ asked }) => asked)) return 'runs only when you ask';
  if (!hasPlan) return 'needs a plan';
  const conditions = steps.flatMap(({ when }) => when ?? []);
  const shared = conditions.filter(condition => steps.every(({ when }) => when?.includes(condition)));
  const named = shared.length > 0 ? shared : conditions;
  const first = named.find(condition => condition !== SEVERAL) ?? named[0];
  return first ? `needs ${conditionWords(first)}` : 'nothing to run';
}

/** Why a plan has no subject for this step. */
export function noSubjectWords({ when, on, for: each }: Pick<Step, 'when' | 'on' | 'for'>): string {
  const place = each ?? on;
  const needs = (when ?? []).map(conditionWords);
  if (place.startsWith('new'))
    needs.push(`a further machine${place.replace(/^new/, '').replace(' ', ' with the role ')}`);
  return needs.length > 0
    ? `This step needs ${needs.join(' and ')}.`
    : `The plan has no machine with the role ${place}.`;
}

export interface ChapterStanding {
  slug: string;
  number: string;
  title: string;
  /** `absent`: the plan gives it nothing to do, or there is no plan. */
  state: 'absent' | 'todo' | 'begun' | 'running' | 'failed' | 'worn' | 'done';
  progress: Tally;
  words: string;
  leftMs: number;
}

export interface NextStep {
  step: string;
  chapter: string;
  page: string;
  /** `2.4 Bootstrap etcd: Using etcdctl`. */
  title: string;
  /** Absent if the step waits for a plan. */
  cell?: Cell;
  /** The field that it waits for, if the route needs one that the plan lacks. */
  lacks?: Condition;
  /** No step of its page has run, so the reader begins at the top. */
  opensPage: boolean;
}

export interface Standing {
  /** Absent for the whole book. */
  route?: Pick<Route, 'name' | 'title' | 'ending'>;
  /** Those with steps. */
  chapters: ChapterStanding[];
  progress: Tally;
  leftMs: number;
  /** null when nothing is left to do. */
  next: NextStep | null;
}

type PlanFacts = { lab: boolean; undecided?: Condition[] } | null;

interface Task {
  step: CountedStep;
  cell?: Cell;
  lacks?: Condition;
  isOpen: boolean;
}

export function standingOf(
  book: { chapters: CountedChapter[]; steps: CountedStep[] },
  cellsOf: CellsOf,
  plan: PlanFacts,
  route?: Route,
): Standing {
  const ids = route && new Set(route.steps);
  const steps = book.steps.filter(({ id }) => ids?.has(id) ?? true);
  const byPage = Map.groupBy(steps, ({ page }) => page);
  const pages = book.chapters.flatMap(chapter => chapter.pages).filter(({ slug }) => byPage.has(slug));
  // Nobody reads along on the lab's route, so its pages share its own time.
  const pace = route?.lab ? route.allowMs / pages.reduce((sum, { allowMs = 0 }) => sum + allowMs, 0) : 1;
  const chapters: ChapterStanding[] = [];
  let next: NextStep | null = null;
  for (const chapter of book.chapters) {
    const all = chapter.pages.flatMap(({ slug }) => byPage.get(slug) ?? []);
    if (all.length === 0) continue;
    const tasks = tasksOf(all, cellsOf, plan, route);
    const open = tasks.find(({ isOpen }) => isOpen);
    if (open) next ??= nextStep(open, chapter, byPage.get(open.step.page)!, cellsOf);
    const progress = progressOf(all, cellsOf);
    const state = chapterState(progress, open !== undefined);
    const { slug, number, title } = chapter;
    const words = state === 'absent' ? absenceWords(all, plan !== null) : progressWords(progress);
    const leftMs = Math.floor(pace * chapter.pages.reduce((sum, page) => sum + timeLeft(page, tasks), 0));
    chapters.push({ slug, number, title, state, progress, words, leftMs });
  }
  const leftMs = chapters.reduce((sum, chapter) => sum + chapter.leftMs, 0);
  const ending = route?.ending && { ending: route.ending };
  const named = route && { route: { name: route.name, title: route.title, ...ending } };
  return { ...named, chapters, progress: progressOf(steps, cellsOf), leftMs, next };
}

/** What the reader is expected to do of these steps, in their order. */
function tasksOf(steps: CountedStep[], cellsOf: CellsOf, plan: PlanFacts, route?: Route): Task[] {
  const isPossible = ({ labOnly }: CountedStep) => !labOnly || plan?.lab === true;
  // On real machines, nobody has to do a drill.
  const isOptional = (step: CountedStep) =>
    (step.drill && !plan?.lab) ||
    (leavesOut('repeat', step) && cellsOf(step.id).some(({ status }) => status === 'done'));
  const tasks: Task[] = unitsOf(steps, cellsOf).flatMap(({ state, members }) => {
    const possible = members.filter(({ step }) => isPossible(step));
    const member =
      members.find(({ cell }) => cell.status !== 'todo') ??
      possible.find(({ step }) => !step.notRun) ??
      possible[0];
    if (!member || (isOptional(member.step) && ['todo', 'stale'].includes(member.cell.status))) return [];
    return [{ ...member, isOpen: state !== 'done' }];
  });
  const unplanned = steps
    .filter(step => !plan && counts(step) && !step.when && !step.drill && cellsOf(step.id).length === 0)
    .map(step => ({ step, isOpen: true }));
  const missing = plan?.undecided?.filter(name => route?.needs?.includes(name)) ?? [];
  const waiting = steps.filter(counts).flatMap(step => {
    const lacks = missing.find(name => step.when?.join() === name);
    return lacks ? { step, lacks, isOpen: true } : [];
  });
  return [...tasks, ...unplanned, ...waiting].sort((a, b) => steps.indexOf(a.step) - steps.indexOf(b.step));
}

function nextStep(
  { step, cell, lacks }: Task,
  chapter: CountedChapter,
  ofPage: CountedStep[],
  cellsOf: CellsOf,
): NextStep {
  const page = chapter.pages.find(({ slug }) => slug === step.page);
  const later = page && page.slug !== chapter.slug ? `: ${page.title}` : '';
  return {
    step: step.id,
    chapter: chapter.slug,
    page: step.page,
    title: `${chapter.number} ${chapter.title}${later}`.trim(),
    ...(cell && { cell }),
    ...(lacks && { lacks }),
    opensPage: ofPage.every(({ id }) =>
      cellsOf(id).every(({ status }) => ['todo', 'skipped'].includes(status)),
    ),
  };
}

function chapterState(
  { total, done, running, failed, worn }: Tally,
  isOpen: boolean,
): ChapterStanding['state'] {
  if (total === 0) return 'absent';
  if (running > 0) return 'running';
  if (failed > 0) return 'failed';
  if (worn > 0) return 'worn';
  if (done === 0) return 'todo';
  return isOpen ? 'begun' : 'done';
}

/** The page's allowance, by the share of its work that is open. */
function timeLeft({ slug, allowMs = 0 }: CountedPage, tasks: Task[]): number {
  const own = tasks.filter(({ step }) => step.page === slug);
  return own.length === 0
    ? 0
    : Math.round((allowMs * own.filter(({ isOpen }) => isOpen).length) / own.length);
}

const FIVE_MINUTES = 300_000;

/** `1 h 25 min`: an estimate, so it's rounded up to five minutes. Empty for no time. */
export const timeWords = (ms: number): string =>
  ms > 0 ? duration(Math.ceil(ms / FIVE_MINUTES) * FIVE_MINUTES) : '';

const HOUR = 3_600_000;

/** `about 18 h`. Minutes would only pretend to be exact in a sum of hours. */
export const routeTime = ({ allowMs }: Pick<Route, 'allowMs'>): string =>
  `about ${timeWords(allowMs > 2 * HOUR ? Math.round(allowMs / HOUR) * HOUR : allowMs)}`;

export const endWords = ({ route }: Standing): string =>
  route ? `No step is left to do on the route “${route.title}”.` : 'No step is left to do.';

/** `12 of 705 proven, about 18 h left`. */
export const standingWords = ({ progress, leftMs }: Standing): string =>
  `${progressWords(progress)}${leftMs > 0 ? `, about ${timeWords(leftMs)} left` : ''}`;
