/**
 * What the messages carry: the book, the plan and the runs as a page needs them. THIS FILE IS IMPORTED
 * IN BOTH SERVER- AND BROWSER-SIDE CODE: types and constants only.
 */
import type { Condition, Page, Route, Step } from '../book/manifest.ts';
import type { Cell, Outcome, RunMode } from '../events.ts';
import type { Host } from '../plan.ts';

export const STEP_FIELDS = [
  'id',
  'kind',
  'chapter',
  'page',
  'on',
  'for',
  'either',
  'turn',
  'destroys',
  'notRun',
  'when',
  'labOnly',
  'drill',
  'asked',
  'lesson',
  'byHand',
] as const;

/** A step without its text: the page has that already. */
export interface StepInfo extends Pick<Step, (typeof STEP_FIELDS)[number]> {
  /** Enough to notice a change. A run names the whole digest, which the page has with the text. */
  digestPrefix: string;
  heading: string;
  hasCheck: boolean;
  hasVariables: boolean;
}
export interface ChapterInfo {
  slug: string;
  title: string;
  number: string;
  part: string;
  steps: string[];
  pages: Pick<Page, 'slug' | 'title' | 'allowMs'>[];
}
export interface BookInfo {
  digest: string;
  parts: { slug: string; title: string; chapters: string[] }[];
  chapters: ChapterInfo[];
  steps: StepInfo[];
  routes: Route[];
}
export interface PlanInfo {
  name: string;
  machines: Omit<Host, 'power'>[];
  /** All machines are made of software. */
  lab: boolean;
  /** The fields that a route needs, and that it neither has nor declines with `none`. */
  undecided?: Condition[];
}
/** A cell with all that a page shows of it, so that no page has to remember anything. */
export interface CellView extends Cell {
  /** While it runs: when it began. */
  since?: number;
  /** The run whose output belongs to this state. A later check doesn't replace it. */
  output?: string;
  /** While it runs: it waits for input, or its machine doesn't respond. */
  waits?: 'input' | 'machine';
  /** Why the last attempt didn't begin, until something else has happened. */
  refusal?: string;
  /** The run that left it failed, drifted, interrupted, or lost. `printed` is the output of a check that failed. */
  failure?: { run: string; outcome: Outcome; status?: number; printed?: string };
}
/** "Run chapter", "Run to here", "Run what is stale": while it goes on, and afterwards until something else runs. */
export interface SeriesInfo {
  id: number;
  title: string;
  /** The pages that have its steps. */
  pages: string[];
  total: number;
  passed: number;
  /** What didn't pass, in order. */
  problems: { step: string; subject: string; outcome: Outcome; reason: string }[];
  /** `stopping`: it starts nothing more, but a step still runs. */
  state: 'running' | 'stopping' | 'stopped' | 'ended';
  /** Once it has ended: the error that ended it, or which drills were left out. */
  note?: string;
}
/** What has become of a change to the book on disk. `ready`: a reload shows the new text. */
export interface SiteInfo {
  state: 'broken' | 'building' | 'failed' | 'ready';
  message?: string;
  /** With `ready`: the paths of the pages whose files were edited. */
  edited?: string[];
}
/** A terminal that the reader opened on a machine. It outlives the page, not the server. */
export interface ShellInfo {
  id: number;
  machine: string;
  ended: boolean;
}
/** A run as the journal knows it. */
export interface RunInfo {
  run: string;
  step: string;
  subject: string;
  mode: RunMode;
  /** Who asked: `page`, `cli`. */
  by: string;
  startedAt: number;
  /** Its script has started. A run that ends with its first check has no transcript. */
  hasOutput?: true;
  endedAt?: number;
  outcome?: Outcome;
  reason?: string;
  status?: number;
  durationMs?: number;
  bytes?: number;
  sha256?: string;
  /** The last look at its check. */
  check?: { phase: 'before' | 'after' | 'recheck'; holds: boolean; status: number; output: string };
}
