/** The sections of the plan's form. They follow from the schema, so that a new field appears by itself. */
import type { PlanSchema } from '../../cluster/services/messages.ts';
import { labelOf, type Path } from './plan-edits.ts';

export interface Section {
  title: string;
  paths: Path[];
  folded: boolean;
}

/** Fields outside of any group, which most readers leave alone. */
const RANGES = ['pods', 'services'];

/** Without the machines. A group is folded away unless the plan requires it, and so is a set of choices. */
export function sectionsOf({ properties = {}, required = [] }: PlanSchema): Section[] {
  const fields = Object.entries(properties).filter(([key]) => key !== 'machines' && key !== 'format');
  const single = fields.filter(([, field]) => !field.properties && !field.items?.enum).map(([key]) => key);
  const pathsOf = (isRange: boolean) =>
    single.filter(key => RANGES.includes(key) === isRange).map(key => [key]);
  return [
    { title: 'The cluster', paths: pathsOf(false), folded: false },
    { title: 'Addresses inside the cluster', paths: pathsOf(true), folded: true },
    ...fields
      .filter(([key]) => !single.includes(key))
      .flatMap(([key, field]) => sectionsAt([key], field, !required.includes(key))),
  ];
}

/** A group inside a group gets a section of its own, because an input can't hold it. */
function sectionsAt(path: Path, { properties }: PlanSchema, folded: boolean): Section[] {
  const inner = Object.entries(properties ?? {});
  const paths = inner.filter(([, field]) => !field.properties).map(([key]) => [...path, key]);
  return [
    { title: labelOf(path), paths: properties ? paths : [path], folded },
    ...inner
      .filter(([, field]) => field.properties)
      .flatMap(([key, field]) => sectionsAt([...path, key], field, true)),
  ];
}
