/** Adds or removes machines for a command. Nobody sees the text of a refused change, so errors never point into it. */

import { formatPlace, KfsError } from '../../base/errors.ts';
import { placeOf, readSource } from '../../base/yaml-source.ts';
import { editPlan, machineNames, type PlanEdit } from './edit.ts';
import type { Plan } from './plan.ts';
import { plainData } from './yaml-text.ts';

type MachineEdit = Exclude<PlanEdit, { path: unknown }>;

/** Writes nothing. A problem is reported at its line in `before`, or at the key of the new machine. */
export function editMachines(
  before: string,
  edits: MachineEdit[],
  file: string,
): { text: string; plan: Plan } {
  const { text, plan, issues } = editPlan(before, edits, file);
  if (plan) return { text, plan };
  const source = readSource(before, file);
  const [oldNames, names] = [machineNames(source.data), machineNames(plainData(text))];
  const firstNew = names.length - edits.filter(edit => 'addMachine' in edit).length;
  const problems = issues.map(({ path, what, next }) => {
    const [, index, key] = path;
    if (path[0] !== 'machines' || typeof index !== 'number')
      return { place: placeOf(source, path), what, next };
    if (index < firstNew)
      return { place: placeOf(source, path.with(1, oldNames.indexOf(names[index]))), what, next };
    return { what: `${key ? `\`${key}=\` of ` : ''}the new machine ${names[index]}: ${what}`, next };
  });
  const lines = problems.map(
    ({ place, what, next }) => `  ${place ? `${formatPlace(place)}: ` : ''}${what}\n    → ${next}`,
  );
  const count = lines.length === 1 ? 'this problem' : 'these problems';
  throw new KfsError(
    'plan-invalid',
    `the plan is unchanged, because it would have ${count}\n${lines.join('\n')}`,
    {
      next: 'correct the command or the plan, then try again',
    },
  );
}
