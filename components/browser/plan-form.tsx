/** The fields of the plan's form, which follow from its schema. */
import type { PlanEdit, PlanSchema, PlanValue, PlanView } from '../../cluster/services/messages.ts';
import { announce } from './announce.ts';
import { type Draft, editsOf, keyOf } from './plan-draft.ts';
import { labelOf, type Path, valueAt } from './plan-edits.ts';
import { Field } from './plan-field.tsx';
import { Report } from './plan-report.tsx';
import { sectionsOf } from './plan-sections.ts';
import { ask } from './runner.ts';
import { Button } from './ui.tsx';

/** While the plan is wrong, nothing of a new machine follows from the others. */
const NEW_MACHINE = { mac: '', roles: ['node'], disk: '/dev/sda' };

interface Props {
  view: PlanView;
  draft: Draft;
  /** `focus` selects the element that gets the keyboard once the form shows the edits. */
  edit(edits: Draft['edits'], focus?: string): void;
}

const schemaAt = (schema: PlanSchema, path: Path): PlanSchema | undefined =>
  path.reduce<PlanSchema | undefined>(
    (at, step) => (typeof step === 'number' ? at?.items : at?.properties?.[step]),
    schema,
  );

/** The path of the field that shows a problem at this path. Undefined if the form has none. */
export function fieldOf({ schema }: PlanView, path: Path): Path | undefined {
  const starts = path.map((_, at) => path.slice(0, at + 1));
  return starts.find(start => {
    const field = schemaAt(schema, start);
    return field && !field.properties && !field.items?.properties;
  });
}

export function Sections({ view, draft, edit }: Props) {
  const itemsOf = (list: Path) => view.items[list.join('.')] ?? [];
  /** From positions in the form to the names of the items. */
  const named = (path: Path): PlanEdit['path'] =>
    path.map((key, at) => (typeof key === 'string' ? key : { item: itemsOf(path.slice(0, at))[key]! }));
  const added = (list: Path, value: PlanValue) => ({
    path: [...named(list), { item: `+${crypto.randomUUID()}` }],
    value,
  });
  const help = (path: Path) => (
    <p class="kfs-help">{schemaAt(view.schema, path)?.description?.replaceAll('`', '')}</p>
  );
  const fieldsOf = (item: Path) =>
    Object.keys(schemaAt(view.schema, item)?.properties ?? {}).map(key => field([...item, key]));

  function field(path: Path) {
    const schema = schemaAt(view.schema, path) ?? {};
    if (schema.items?.properties) return list(path, Object.keys(schema.items.properties)[0]!);
    const own = draft.edits.find(each => keyOf(each.path) === keyOf(named(path)));
    const problems = view.problems.filter(problem => fieldOf(view, problem.path)?.join() === path.join());
    const change = (value: PlanValue | null, typed?: string) => edit([{ path: named(path), value, typed }]);
    return (
      <Field
        {...{ path, schema, problems, change }}
        value={own ? own.value : valueAt(view.fields, path)}
        typed={own?.typed}
      />
    );
  }

  /** A list whose items have fields of their own, such as the sites. */
  const list = (path: Path, first: string) => (
    <fieldset class="kfs-list" tabindex={-1}>
      <legend>{labelOf(path)}</legend>
      {help(path)}
      {itemsOf(path).map((item, at) => (
        <div key={item} class="kfs-fields">
          {fieldsOf([...path, at])}
          <Button act={() => edit([{ path: named([...path, at]), value: null }])}>
            Remove number {at + 1}
          </Button>
        </div>
      ))}
      <Button act={() => edit([added(path, { [first]: '' })])}>Add one</Button>
    </fieldset>
  );

  const machines = itemsOf(['machines']);
  const nameField = (at: number) => `[data-path="machines.${at}.name"] input`;
  function card(item: string, at: number) {
    const path = ['machines', at];
    const name = String(valueAt(view.fields, [...path, 'name']) || `machine ${at + 1}`);
    const title = at === 0 ? `${name}, the first` : name;
    const remove = () =>
      edit([{ path: named(path), value: null }], nameField(Math.min(at, machines.length - 2)));
    function fill(fields: Record<string, PlanValue | null>) {
      edit(
        Object.entries(fields).map(([key, value]) => ({ path: named([...path, key]), value })),
        nameField(at),
      );
      announce(
        `${name} now has the network interface and disks from the report. Check them, and save the plan.`,
      );
    }
    return (
      <section key={item} class="kfs-machine-card" aria-label={title}>
        <div class="kfs-card-head">
          <h3>{title}</h3>
          {at > 0 && (
            <Button look="quiet" act={remove}>
              Remove<span class="sr-only"> {name}</span>
            </Button>
          )}
        </div>
        <div class="kfs-fields">{fieldsOf(path)}</div>
        <Report fill={fill} />
      </section>
    );
  }

  /** The new machines follow from the form as it is now, saved or not. */
  async function addMachines(count: number) {
    const now = await ask({ type: 'plan.view', edits: editsOf(draft) });
    const joining = now?.joining[count - 1] ?? (count === 1 ? [NEW_MACHINE] : undefined);
    if (now && joining)
      edit(
        joining.map(value => added(['machines'], value)),
        nameField(machines.length),
      );
    else if (now?.problems.length)
      announce('Correct the plan first, because the new machines take their addresses from it.');
    else if (now)
      announce(
        'The subnet has no two free addresses after the first machine, or its disks have names of their own. Add one machine at a time.',
      );
  }

  const sections = sectionsOf(view.schema).map(each => ({
    ...each,
    grid: <div class="kfs-fields">{each.paths.map(field)}</div>,
  }));
  return (
    <div>
      {sections.map(
        ({ title, grid, folded }) =>
          folded || (
            <section class="kfs-section" aria-label={title}>
              <h2>{title}</h2>
              {grid}
            </section>
          ),
      )}
      <section class="kfs-section" aria-label="Machines">
        <h2>Machines</h2>
        {help(['machines'])}
        {machines.map(card)}
        <div class="kfs-buttons">
          <Button act={() => addMachines(1)}>Add a machine</Button>
          {machines.length === 1 && (
            <Button act={() => addMachines(2)}>Add two machines for high availability</Button>
          )}
        </div>
      </section>
      {sections.map(
        ({ title, grid, folded }) =>
          folded && (
            <details class="kfs-fold">
              <summary>{title}</summary>
              {grid}
            </details>
          ),
      )}
    </div>
  );
}
