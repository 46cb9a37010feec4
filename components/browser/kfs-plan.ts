/**
 * The plan as a form over the reader's own file. Every key asks the runner what the file would be: the same
 * messages as `kfs plan check`, and the finished steps that a change would make stale, before anything is saved.
 */
import type {
  PlanEdit,
  PlanProblem,
  PlanSchema,
  PlanValue,
  PlanView,
} from '../../runner/protocol/messages.ts';
import { announce } from './announce.ts';
import { h, setText, show, withCode } from './dom.ts';
import { labelOf, type Path, valueAt, withEdit } from './plan-edits.ts';
import { type PlanField, planField, problemWords } from './plan-field.ts';
import { diskNotes, reportFields } from './plan-report.ts';
import { type Section, sectionsOf } from './plan-sections.ts';
import { ask } from './runner.ts';
import { store } from './store.ts';

const WAIT = 200;
/** While the plan is wrong, nothing of a new machine follows from the others. */
const NEW_MACHINE = { name: '', mac: '', address: '', roles: ['node'], disk: '/dev/sda' };

export class KfsPlan extends HTMLElement {
  #view: PlanView | undefined;
  #edits: PlanEdit[] = [];
  #fields: PlanField[] = [];
  #form = h('form', { class: 'kfs-plan', novalidate: true });
  #state = h('p', { class: 'kfs-count' });
  #general = h('ul', { class: 'kfs-problems', hidden: true, tabindex: -1 });
  #stale = h('div', { class: 'kfs-stale', role: 'status' });
  #save = h('button', { type: 'submit', class: 'kfs-button primary' }, 'Save');
  #undoEdits = h(
    'button',
    { type: 'button', class: 'kfs-button', onclick: () => void this.#begin() },
    'Discard changes',
  );
  #preview = h('pre', { class: 'kfs-file', tabindex: 0, 'aria-label': 'The file' });
  #sections = h('div', {});
  #timer: number | undefined;
  #turn = 0;
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    if (this.#undo.length > 0) return;
    const foot = h(
      'div',
      { class: 'kfs-plan-foot' },
      this.#stale,
      h('div', { class: 'kfs-actions' }, this.#undoEdits, this.#save),
    );
    this.#form.append(this.#state, this.#general, this.#sections, foot);
    this.#form.addEventListener('submit', event => {
      event.preventDefault();
      void this.#write();
    });
    const file = h(
      'details',
      { class: 'kfs-fold' },
      h('summary', {}, 'The file as it will be'),
      this.#preview,
    );
    this.append(this.#form, file);
    this.#undo = [store.on('book', () => this.#edits.length === 0 && void this.#begin())];
    const guard = (event: BeforeUnloadEvent) => this.#edits.length > 0 && event.preventDefault();
    addEventListener('beforeunload', guard);
    this.#undo.push(() => removeEventListener('beforeunload', guard));
    if (store.book) void this.#begin();
  }

  disconnectedCallback(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  /** The file as it is. */
  async #begin(): Promise<void> {
    this.#edits = [];
    await this.#look(true);
  }

  #change(path: Path, value: PlanValue | null): void {
    this.#edits = withEdit(this.#edits, { path, value });
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#look(false), WAIT);
  }

  /** Machines come and go: the form is drawn anew from what the file would be. */
  async #remove(index: number): Promise<void> {
    this.#edits = withEdit(this.#edits, { path: ['machines', index], value: null });
    await this.#look(true);
    const cards = this.querySelectorAll('.kfs-machine-card');
    (cards[index] ?? cards[index - 1])?.querySelector('input')?.focus();
  }

  async #look(draw: boolean): Promise<void> {
    clearTimeout(this.#timer);
    const turn = ++this.#turn;
    const view = await ask({ type: 'plan.view', edits: this.#edits });
    if (!view || turn !== this.#turn) return;
    this.#view = view;
    if (draw) this.#draw(view);
    this.#judge(view);
  }

  async #write(): Promise<void> {
    if (!this.#view) return;
    const view = await ask({ type: 'plan.save', edits: this.#edits, digest: this.#view.digest });
    if (!view) return;
    this.#edits = [];
    this.#view = view;
    this.#draw(view);
    this.#judge(view);
    announce('The plan is saved.');
  }

  #draw(view: PlanView): void {
    this.#fields = [];
    const machines = valueAt(view.fields, ['machines']);
    const count = Array.isArray(machines) ? machines.length : 0;
    const cards = Array.from({ length: count }, (_, index) => this.#machine(view, index));
    const add = (title: string, more: number) =>
      h(
        'button',
        { type: 'button', class: 'kfs-button', onclick: () => void this.#addMachines(count, more) },
        title,
      );
    const buttons = [add('Add a machine', 1)];
    if (count === 1) buttons.push(add('Add two machines for high availability', 2));
    const opened = [...this.querySelectorAll('details[open] > summary')].map(one => one.textContent);
    const sections = (folded: boolean) =>
      sectionsOf(view.schema)
        .filter(section => section.folded === folded)
        .map(section => this.#section(view, section, opened.includes(section.title)));
    this.#sections.replaceChildren(
      ...sections(false),
      h(
        'section',
        { class: 'kfs-section', 'aria-label': 'Machines' },
        h('h2', {}, 'Machines'),
        h('p', { class: 'kfs-help' }, describe(view.schema, ['machines'])),
        ...cards,
        h('div', { class: 'kfs-buttons' }, ...buttons),
      ),
      ...sections(true),
    );
  }

  #section(view: PlanView, { title, paths, folded }: Section, open: boolean): HTMLElement {
    const grid = h('div', { class: 'kfs-fields' }, ...paths.map(path => this.#field(view, path)));
    if (folded) return h('details', { class: 'kfs-fold', open }, h('summary', {}, title), grid);
    return h('section', { class: 'kfs-section', 'aria-label': title }, h('h2', {}, title), grid);
  }

  #machine(view: PlanView, index: number): HTMLElement {
    const keys = Object.keys(schemaAt(view.schema, ['machines', 0])?.properties ?? {});
    const name = String(valueAt(view.fields, ['machines', index, 'name']) ?? `machine ${index + 1}`);
    const remove = h(
      'button',
      {
        type: 'button',
        class: 'kfs-button quiet',
        onclick: () => void this.#remove(index),
      },
      'Remove',
      h('span', { class: 'sr-only' }, ` ${name}`),
    );
    const title = index === 0 ? `${name}, the first` : name;
    return h(
      'section',
      { class: 'kfs-machine-card', 'aria-label': title },
      h('div', { class: 'kfs-card-head' }, h('h3', {}, title), index > 0 && remove),
      h('div', { class: 'kfs-fields' }, ...keys.map(key => this.#field(view, ['machines', index, key]))),
      reportFields(async ({ fields, notes }) => {
        for (const [key, value] of Object.entries(fields)) this.#change(['machines', index, key], value);
        await this.#look(true);
        const card = this.querySelectorAll('.kfs-machine-card')[index];
        card?.append(diskNotes(notes));
        card?.querySelector('input')?.focus();
        announce(
          `${name} now has the network interface and disks from the report. Check them, and save the plan.`,
        );
      }),
    );
  }

  /** The new machines follow from the form as it is now, saved or not. */
  async #addMachines(count: number, more: number): Promise<void> {
    const view = await ask({ type: 'plan.view', edits: this.#edits });
    if (!view) return;
    const joining = view.joining[more - 1] ?? (more === 1 ? [NEW_MACHINE] : undefined);
    if (!joining) {
      announce(
        view.problems.length > 0
          ? 'Correct the plan first, because the new machines take their addresses from it.'
          : 'The subnet has no two free addresses after the first machine, or its disks have names of their own. Add one machine at a time.',
      );
      return;
    }
    for (const [index, value] of joining.entries())
      this.#edits = withEdit(this.#edits, { path: ['machines', count + index], value });
    await this.#look(true);
    this.querySelectorAll<HTMLElement>('.kfs-machine-card')[count]?.querySelector('input')?.focus();
  }

  /** A list whose items have fields of their own, such as the sites. */
  #list(view: PlanView, path: Path, keys: string[]): HTMLElement {
    const items = valueAt(view.fields, path);
    const count = Array.isArray(items) ? items.length : 0;
    const button = (title: string, index: number, value: PlanValue | null) => {
      const onclick = async () => {
        // An empty list would keep its group in the file.
        this.#change(value === null && count === 1 ? path : [...path, index], value);
        await this.#look(true);
        this.querySelector<HTMLElement>(`[data-list="${path.join('.')}"] > button`)?.focus();
      };
      return h('button', { type: 'button', class: 'kfs-button', onclick }, title);
    };
    const rows = Array.from({ length: count }, (_, index) =>
      h(
        'div',
        { class: 'kfs-fields' },
        ...keys.map(key => this.#field(view, [...path, index, key])),
        button(`Remove number ${index + 1}`, index, null),
      ),
    );
    return h(
      'fieldset',
      { class: 'kfs-list', 'data-list': path.join('.') },
      h('legend', {}, labelOf(path)),
      h('p', { class: 'kfs-help' }, describe(view.schema, path)),
      ...rows,
      button('Add one', count, { [keys[0]!]: '' }),
    );
  }

  #field(view: PlanView, path: Path): HTMLElement {
    const inner = schemaAt(view.schema, path)?.items?.properties;
    if (inner) return this.#list(view, path, Object.keys(inner));
    const field = planField(
      path,
      schemaAt(view.schema, path) ?? {},
      valueAt(view.fields, path),
      (at, value) => this.#change(at, value),
    );
    this.#fields.push(field);
    return field.element;
  }

  #judge({ problems, stale, text, file, exists, fields }: PlanView): void {
    const placed = new Set<PlanProblem>();
    for (const field of this.#fields) {
      const own = problems.filter(({ path }) => startsWith(path, field.path));
      for (const problem of own) placed.add(problem);
      field.say(own);
    }
    const others = problems.filter(problem => !placed.has(problem));
    this.#general.replaceChildren(
      ...others.map(problem => h('li', {}, ...withCode(`Line ${problem.line}: ${problemWords(problem)}`))),
    );
    show(this.#general, others.length > 0);
    setText(this.#preview, text);
    const changed = this.#edits.length > 0 || !exists;
    this.#state.replaceChildren(
      exists ? 'The file is ' : 'There is no plan yet. This is a proposal. Save writes it to ',
      h('code', {}, file),
      problems.length > 0
        ? `. It has ${problems.length} ${problems.length === 1 ? 'problem' : 'problems'}.`
        : '.',
    );
    this.#save.disabled = problems.length > 0 || !changed;
    this.#undoEdits.disabled = this.#edits.length === 0;
    if (problems[0]) this.#tellObstacle(problems[0], problems.length - 1, fields);
    else this.#tellStale(stale);
  }

  /** Beside the disabled Save, because the field with the problem may be far away. */
  #tellObstacle(problem: PlanProblem, more: number, fields: PlanView['fields']): void {
    const field = this.#fields.find(({ path }) => startsWith(problem.path, path));
    const machine = field?.path[0] === 'machines' && valueAt(fields, [...field.path.slice(0, 2), 'name']);
    const place = field ? `${labelOf(field.path)}${machine ? ` of ${machine}` : ''}` : `line ${problem.line}`;
    const go = () => {
      field?.element.closest('details')?.setAttribute('open', '');
      const target = field?.element.querySelector<HTMLElement>('input, select') ?? this.#general;
      target.focus({ preventScroll: true });
      target.scrollIntoView({ block: 'center' });
    };
    this.#stale.classList.add('some');
    this.#stale.replaceChildren(
      h(
        'p',
        {},
        ...withCode(`You can’t save yet: ${problem.message}${more > 0 ? ` (and ${more} more)` : ''}. `),
        h('button', { type: 'button', class: 'kfs-button', onclick: go }, `Go to ${place}`),
      ),
    );
  }

  #tellStale(stale: PlanView['stale']): void {
    this.#stale.classList.toggle('some', stale.length > 0);
    if (stale.length === 0) {
      setText(this.#stale, this.#edits.length > 0 ? 'No finished step becomes stale.' : '');
      return;
    }
    const list = stale
      .slice(0, 12)
      .map(({ step, subject }) => h('li', {}, h('code', {}, step), ` on ${subject}`));
    const more = stale.length > list.length ? [h('li', {}, `and ${stale.length - list.length} more`)] : [];
    this.#stale.replaceChildren(
      h('p', {}, `Saving makes ${stale.length} finished ${stale.length === 1 ? 'step' : 'steps'} stale:`),
      h('ul', {}, ...list, ...more),
    );
  }
}

const schemaAt = (schema: PlanSchema, path: Path): PlanSchema | undefined =>
  path.reduce<PlanSchema | undefined>(
    (at, step) => (typeof step === 'number' ? at?.items : at?.properties?.[step]),
    schema,
  );

const describe = (schema: PlanSchema, path: Path): string =>
  (schemaAt(schema, path)?.description ?? '').replaceAll('`', '');

const startsWith = (path: Path, start: Path): boolean => start.every((step, index) => path[index] === step);
