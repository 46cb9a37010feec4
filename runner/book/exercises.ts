/** `<kfs-exercise data-name="NAME">`: a task, and `<details>` for the fault, for each hint, and for the solution. */
import type { MdastNode } from 'satteri';
import type { Place } from '../../base/errors.ts';
import type { Finding } from './finding.ts';
import type { Exercise, Step } from './manifest.ts';
import { spansOf } from './troubles.ts';

export interface WrittenExercise extends Exercise {
  place: Place;
}

const HINTS = 3;

const proseOf = (nodes: MdastNode[]): string =>
  nodes
    .filter(({ type }) => type === 'paragraph')
    .map(node =>
      spansOf(node)
        .map(({ text, code }) => (code ? `\`${text}\`` : text))
        .join(''),
    )
    .join('\n\n');

export function readExercise(
  name: string,
  title: string,
  children: MdastNode[],
  place: Place,
): WrittenExercise {
  const folds = children.flatMap(node =>
    node.type === 'mdxJsxFlowElement' && node.name === 'details' ? [proseOf(node.children)] : [],
  );
  const fault = `exercise-${name}`;
  return {
    name,
    title,
    fault,
    solution: `${fault}-solution`,
    task: proseOf(children),
    hints: folds.slice(1, -1),
    cause: folds.at(-1) ?? '',
    place,
  };
}

/** The steps of an exercise run only in the lab, and only by their names. */
export function withExercise(step: Step, exercises: Exercise[]): Step {
  const own = exercises.find(({ fault, solution }) => [fault, solution].includes(step.id));
  if (!own) return step;
  const role = step.id === own.fault ? 'fault' : 'solution';
  return { ...step, asked: true, labOnly: true, lesson: true, exercise: { name: own.name, role } };
}

export function exerciseFindings(
  { name, fault, solution, hints, place }: WrittenExercise,
  steps: Step[],
): Finding[] {
  const [on, other] = steps
    .filter(step => step.exercise?.name === name && step.kind === 'event' && step.check && !step.for)
    .map(step => step.on);
  if (hints.length === HINTS && on === other && (on === 'first' || on === 'workstation')) return [];
  return [
    {
      place,
      rule: 'exercise',
      what: `the exercise \`${name}\` is incomplete`,
      why: 'its reader might be left with a broken cluster',
      mend: `give it ${HINTS} hints, and the events \`${fault}\` and \`${solution}\` with checks, both on \`first\` or both on \`workstation\``,
    },
  ];
}
