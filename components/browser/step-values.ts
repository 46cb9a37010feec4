/** The values of the variables that a step uses, beside its text, when the reader asks for them. */
import { h, show } from './dom.ts';
import { ask } from './runner.ts';
import { store } from './store.ts';

export class StepValues {
  readonly element: HTMLDetailsElement;
  #step: string;
  #subjects: string[] = [];
  #select = h('select', { 'aria-label': 'Values for', onchange: () => void this.#load() });
  #list = h('dl', {});

  constructor(step: string) {
    this.#step = step;
    this.element = h(
      'details',
      { class: 'kfs-variables', hidden: true },
      h('summary', {}, 'Variable values'),
      h('div', { class: 'kfs-values not-content' }, this.#select, this.#list),
    );
    this.element.addEventListener('toggle', () => this.element.open && void this.#load());
  }

  offer(subjects: string[], able: boolean): void {
    const uses = (store.step(this.#step)?.variables.length ?? 0) > 0;
    show(this.element, uses && subjects.length > 0 && (able || this.element.open));
    if (subjects.join() !== this.#subjects.join()) {
      this.#subjects = subjects;
      this.#select.replaceChildren(...subjects.map(name => h('option', { value: name }, name)));
      show(this.#select, subjects.length > 1);
    }
  }

  async #load(): Promise<void> {
    const subject = this.#select.value || this.#subjects[0];
    if (!subject) return;
    const answer = await ask({ type: 'values', step: this.#step, subject });
    if (!answer) return;
    this.#list.replaceChildren(
      ...Object.entries(answer.values).flatMap(([name, value]) => [
        h('dt', {}, h('code', {}, `$${name}`)),
        h('dd', {}, value === '' ? h('em', {}, 'empty') : h('code', {}, value)),
      ]),
    );
  }
}
