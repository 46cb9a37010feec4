/**
 * The manifest: the book as data. Compiled from MDX by `compile.ts`; the site, the server and the command
 * line all read this and nothing else. No Node, so that the browser's protocol can use it.
 */
import type { Place } from '../../base/errors.ts';

export type StepKind = 'step' | 'event' | 'show' | 'gate';

/** `several`, or the path of a field of the plan. */
export type Condition = string;

export interface Check {
  /** Script text, final newline included. */
  text: string;
  place: Place;
}

/** A file that a step writes in the one form (`sudo install … /dev/stdin PATH <<EOF`). */
export interface WrittenFile {
  path: string;
  /** Octal, as written: `0644`. */
  mode: string;
  /** Empty, as is `group`: whoever runs the step (on the workstation only). */
  owner: string;
  group: string;
  /** Body before expansion of `$KFS_…` (`expandBody` in `files.ts`), final newline included. */
  body: string;
  place: Place;
}

export interface Step {
  id: string;
  kind: StepKind;
  /** Slug of the chapter, e.g. `one-machine/etcd`. */
  chapter: string;
  /** Slug of the page that it is on; the first page of a chapter has the chapter's own. */
  page: string;
  /** `workstation`, a role, `first` or `new`. */
  on: string;
  /** With `on: 'workstation'`: once for each machine of this role. */
  for?: string;
  /** Explicit `needs`; steps above it in the chapter are implied and not listed. */
  needs: string[];
  timeoutMs: number;
  settleMs: number;
  reboots: boolean;
  /** What is destroyed, in words. */
  destroys?: string;
  /** Minutes of manual labour, in milliseconds; the step is done by a person or a power driver. */
  handsMs?: number;
  either?: string;
  /** It does a part of this group's work. It's skipped if a step of the group was done before any such part. */
  unless?: string;
  /** Marked on the page as written but not run by us. */
  notRun?: boolean;
  /** Refused unless all machines of the plan are the lab's. A drill is shown as skipped then. */
  labOnly?: boolean;
  /** A machine that joins may do it later than what stands below in the chapter; what names it in `needs` waits. */
  later?: boolean;
  /** Only in a plan that meets all of these. */
  when?: Condition[];
  /** The name of its turn. Adjacent steps with one name run machine by machine, while the other machines are well. */
  turn?: string;
  /** Its first run on a machine interrupts nothing, so that run needs no turn. */
  installs?: boolean;
  /** The services that it restarts or stops. */
  restarts?: string[];
  /** The service of which it founds a new cluster. It's refused while the journal knows other members. */
  founds?: string;
  /** Causes a fault on purpose, or belongs to such a step. On real machines, it runs only when it's asked for. */
  drill?: boolean;
  /** Only teaches. A machine that joins is complete without it. */
  lesson?: boolean;
  /** Creates or uses one of the book's examples, so it's skipped once the reader has removed them. */
  example?: boolean;
  /** Steps that the book no longer has. It's skipped unless the journal has a run of one of them. */
  undoes?: string[];
  /** Runs only by its own name, or in a procedure. Otherwise it counts as skipped. */
  asked?: boolean;
  /** It causes the fault of this exercise, or is its solution. */
  exercise?: { name: string; role: 'fault' | 'solution' };
  /** A gate that passes only when every machine of the plan is there. */
  allMachines?: boolean;
  /** Prepares what a person does next (a step with `hands`); nothing else stands on it. */
  byHand?: boolean;
  /** Script text, final newline included. What is shown, copied and executed. */
  text: string;
  check?: Check;
  /** Sorted names `KFS_…` that text or check use, and `KFS_BUILD_…` of what `built` names. */
  variables: string[];
  files: WrittenFile[];
  /** sha256 hex over kind, on, for, hands/reboots/destroys presence, text and check; not over limits or place. */
  digest: string;
  /** Nearest heading above it, and its anchor on the page. */
  heading: { text: string; anchor: string };
  place: Place;
}

/** One file of a chapter, and one page of the site. */
export interface Page {
  slug: string;
  title: string;
  description: string;
  file: string;
  /** The time that a reader should allow for this one file. */
  allowMs?: number;
  /** Ids in reading order. */
  steps: string[];
}

/** One or more pages that are run and counted as one. The first page gives it its slug, title and file. */
export interface Chapter extends Page {
  part: string;
  /** Number as shown, e.g. `2.3`; empty for unnumbered pages. */
  number: string;
  /** In reading order. `steps` above has those of all of them. */
  pages: Page[];
}

export interface Part {
  slug: string;
  title: string;
  chapters: string[];
}

/** The steps that commands run for a purpose of their own. */
export interface Hooks {
  /** Creates the config with which a machine is installed. */
  config?: string;
  /** Takes the machines that the plan no longer has out of the cluster. */
  remove?: string;
  /** Removes the examples. It has an alternative that keeps them. */
  examples?: string;
  /** Begins to rebuild a cluster from a backup. Afterwards, the examples and the page of `seal` are skipped. */
  rebuild?: string;
  /** Writes the first backup of the keys. */
  seal?: string;
  /** Deletes the keys of a rebuild. The new ones need the page of `seal` again. */
  rekey?: string;
  /** From this step on, pods can have volumes. */
  volumes?: string;
  /** Its chapter, up to this step, lets the cluster survive a machine. */
  reserves?: string;
}

/** Tells whether services on which other machines depend are well. It passes on a machine that doesn't run them yet. */
export interface HealthTest extends Check {
  services: string[];
}

/** A way through the book. */
export interface Route {
  name: string;
  title: string;
  about: string;
  /** The lab runs it by itself. */
  lab?: boolean;
  /** In reading order. */
  steps: string[];
  pages: string[];
  allowMs: number;
  /** It isn't finished until the plan has these fields, if only with `none`. */
  needs?: Condition[];
  /** What follows the last step, on a page and in a terminal. */
  ending?: { title: string; page: string; anchor: string; command: string };
}

/** A piece of a table's cell. */
export interface Span {
  text: string;
  code?: boolean;
  emphasis?: boolean;
  href?: string;
}

/** A row of a table What can go wrong. */
export interface Trouble {
  /** Its anchor on the page Troubleshooting. */
  id: string;
  page: string;
  /** Of the page. */
  title: string;
  seen: Span[];
  means: Span[];
  todo: Span[];
}

/** A fault that the reader finds and repairs. The check of its solution also judges the reader's own repair. */
export interface Exercise {
  name: string;
  title: string;
  /** The ids of two events. */
  fault: string;
  solution: string;
  /** Plain text, with code in backticks. */
  task: string;
  hints: string[];
  cause: string;
}

export interface Manifest {
  format: 1;
  parts: Part[];
  chapters: Chapter[];
  /** All steps, in reading order of the book. */
  steps: Step[];
  hooks: Hooks;
  /** The steps that a command runs, in its own order. */
  procedures?: Record<string, string[]>;
  /** Steps that an upgrade gives to every cluster that has what they need, wherever they are in the book. */
  added?: string[];
  /** A step's former digest, with the one that does the same wherever the former could run. */
  equivalent?: Record<string, string>;
  routes?: Route[];
  troubles?: Trouble[];
  exercises?: Exercise[];
  health: HealthTest[];
  /** sha256 hex over every step's digest and the order. */
  digest: string;
}
