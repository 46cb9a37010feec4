/**
 * What the state of the lab at the end of a chapter depends on, as a digest: every step up to there, with its values,
 * and what of the program, the plan, the software and the machines takes part in it. A change in one chapter changes
 * its key and all that come after it.
 */

import { hash } from 'node:crypto';
import type { Manifest, Step } from '../../../runner/book/manifest.ts';
import { Book, hostOf } from '../../../runner/run/cells/subjects.ts';
import { inputsOf } from '../../../runner/run/environment.ts';
import { CHECKOUT, type StatePaths } from '../../../runner/state.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import type { Plan } from '../../plan/plan.ts';
import { contentsOf } from '../../plan/variables.ts';
import { digestOfProgram } from './program.ts';

export interface ChapterEnd {
  chapter: string;
  title: string;
  /** Its last step. */
  step: string;
  key: string;
}

/** Raise when existing checkpoints are of no use any more, for a reason that no digest shows. */
const FORMAT = '1';

/** Modules, and patterns of files that they read. */
type Work = [modules: string[], data?: string[]];

/** On each host: what starts a step there, and gives it its variables. */
const EVERYWHERE: Work = [['cluster/plan/variables.ts'], ['runner/machine/supervisor/*']];

const PINNED = ['software/*', 'software/!(os-image)/*'];

/** The modules and data with which each command that steps use does its work. */
const WORK: Record<string, Work> = {
  plan: [['cluster/plan/compose.ts', 'cluster/plan/load.ts', 'cluster/plan/render.ts']],
  software: [['software/build.ts', 'software/images.ts', 'software/mirror.ts'], PINNED],
  mirror: [['software/mirror.ts'], PINNED],
  pki: [['cluster/pki/init.ts', 'cluster/pki/backup.ts']],
  image: [
    [
      'software/os-image/build.ts',
      'software/os-image/config.ts',
      'software/os-image/place.ts',
      'software/os-image/stick.ts',
      'cluster/install/machines.ts',
    ],
    ['software/os-image/**'],
  ],
  install: [['cluster/install/arming.ts', 'cluster/install/boot-files.ts', 'cluster/install/server.ts']],
};

/** `machines`: what the machines are made of that the plan does not say. `checkout`: where the program is. */
export function chapterEnds(
  manifest: Manifest,
  plan: Plan,
  paths: StatePaths,
  machines: string,
  checkout = CHECKOUT,
): ChapterEnd[] {
  const book = new Book(manifest, plan, CLUSTER_RULES);
  const inputs = inputsOf({ plan, rules: CLUSTER_RULES }, paths);
  const works = new Map<string, string>();
  const workOf = (command: string) => {
    const [modules, data] = WORK[command]!;
    if (!works.has(command)) works.set(command, digestOfProgram(modules, data, checkout));
    return works.get(command);
  };
  const partsOf = (step: Step) => {
    const subjects = book.subjects(step.id);
    const values = subjects.map(subject => [subject, ...valuesOf(inputs(step, subject))]);
    const commands = commandsIn(step);
    const onMachine = subjects.some(subject => hostOf(step, subject) !== 'workstation');
    return [
      [step.id, step.digest, values],
      ...(commands.length > 0 ? [planned(plan), ...commands.map(workOf)] : []),
      ...(onMachine ? [machines] : []),
    ];
  };
  let key = hash('sha256', FORMAT + digestOfProgram(EVERYWHERE[0], EVERYWHERE[1], checkout));
  return manifest.chapters.flatMap(({ slug, title, steps }) => {
    const own = steps.filter(id => builds(book, id));
    for (const id of own) key = hash('sha256', key + JSON.stringify(partsOf(book.step(id)!)));
    return own.length > 0 ? [{ chapter: slug, title, step: own.at(-1)!, key }] : [];
  });
}

/** Whether a chapter ends with this step: what is for machines that the plan has not comes after no end. */
export function endsChapter({ chapters }: Manifest, book: Book, step: string): boolean {
  const own = chapters.find(({ steps }) => steps.includes(step))?.steps ?? [];
  return own.filter(id => builds(book, id)).at(-1) === step;
}

const builds = (book: Book, id: string): boolean => book.subjects(id).length > 0 && !book.step(id)!.exercise;

const valuesOf = (values: Record<string, string>): [string, string][] =>
  Object.entries(values).filter(([name]) => contentsOf(name) !== 'location');

/** Of `kfs`, in a step that changes something; what only shows or looks leaves the state as it is. */
const commandsIn = ({ kind, text }: Step): string[] =>
  kind === 'show' || kind === 'gate'
    ? []
    : [
        ...new Set(
          [...text.matchAll(/\bkfs (plan|pki|software|mirror|image|install)\b/g)].map(match => match[1]!),
        ),
      ];

/** The plan as such a command reads it, without the paths of this workstation. */
const planned = ({ ssh, ...plan }: Plan): string => JSON.stringify({ ...plan, user: ssh.user });
