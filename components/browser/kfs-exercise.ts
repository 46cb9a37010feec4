/** The buttons of an exercise, the symptom, and the tally. Its two steps have no controls of their own. */
import { type ExerciseState, isGood } from '../../runner/events.ts';
import { exerciseWords } from '../../runner/progress.ts';
import { h, setText, show, withCode } from './dom.ts';
import { ask } from './runner.ts';
import { store } from './store.ts';

const STATE_WORDS: Record<ExerciseState, string> = {
  untried: 'Not tried yet.',
  broken: 'Broken. Find the cause, fix it, and click Check.',
  solved: 'Solved.',
  'given up': 'The solution has run, and it works again.',
};

export class KfsExercise extends HTMLElement {
  #fault = `exercise-${this.dataset.name}`;
  #solution = `${this.#fault}-solution`;
  #state = h('p', { role: 'status', tabindex: -1 });
  #tally = h('p', { class: 'kfs-meta' });
  #problem = h('p', { role: 'alert', class: 'kfs-notice', hidden: true });
  #symptom = h('pre', { hidden: true });
  #break = button('Break it', 'primary', () => this.#run(this.#fault, 'run'));
  #check = button('Check', 'primary', () => this.#run(this.#solution, 'check'));
  #terminal = button('Terminal', '', () => dispatchEvent(new Event('kfs-dock')));
  #stop = button('Stop', 'danger', () =>
    ask({ type: 'stop', run: this.#running()?.run ?? '', force: false }),
  );
  #solve = button('Run the solution', '', () => this.#run(this.#solution, 'run'));
  /** The run whose check shows the symptom. */
  #shown: string | undefined;
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    if (this.#undo.length > 0) return;
    const buttons = h('div', { class: 'kfs-actions' }, this.#break, this.#check, this.#terminal, this.#stop);
    const panel = h(
      'div',
      { class: 'kfs-exercise-panel not-content' },
      this.#state,
      this.#symptom,
      this.#problem,
      buttons,
      this.#tally,
    );
    this.querySelector('details')?.before(panel);
    this.querySelector(':scope > details:last-of-type')?.append(h('p', {}, this.#solve));
    this.#undo = (['book', 'cells', 'link'] as const).map(type => store.on(type, () => this.#render()));
    this.#render();
  }

  disconnectedCallback(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  #running() {
    return [this.#fault, this.#solution]
      .flatMap(id => store.cellsOf(id))
      .find(({ status }) => status === 'running');
  }

  #render(): void {
    const [cell] = store.cellsOf(this.#fault);
    const state = cell?.exercise ?? 'untried';
    const inLab = store.plan?.lab === true;
    const running = this.#running();
    const idle = inLab && !running;
    const work = running && (running.step === this.#fault ? 'Breaking it…' : 'Waiting for the check…');
    setText(this.#state, inLab ? (work ?? STATE_WORDS[state]) : 'Exercises run only in the lab.');
    setText(this.#tally, inLab ? exerciseWords(store.cells()) : '');
    show(this.#break, idle && state !== 'broken', this.#state);
    show(this.#check, idle && state === 'broken', this.#state);
    show(this.#terminal, state === 'broken', this.#state);
    show(this.#solve, idle && cell?.run !== undefined, this.#state);
    show(this.#stop, running !== undefined, this.#state);
    for (const each of [this.#break, this.#check, this.#solve, this.#stop])
      each.disabled = store.link !== 'on';
    void this.#showSymptom(state === 'broken' ? cell?.run : undefined);
  }

  async #showSymptom(run: string | undefined): Promise<void> {
    if (run === this.#shown || store.link !== 'on') return;
    this.#shown = run;
    const info = run === undefined ? undefined : await ask({ type: 'run.info', run }, () => {});
    if (run !== this.#shown) return;
    setText(this.#symptom, info?.check?.output.trim() ?? '');
    show(this.#symptom, info?.check?.holds === true);
  }

  async #run(step: string, mode: 'run' | 'check'): Promise<void> {
    const say = (text: string) => {
      this.#problem.replaceChildren(...withCode(text));
      show(this.#problem, text !== '');
    };
    say('');
    this.#state.scrollIntoView({ block: 'nearest' });
    const digest = this.querySelector<HTMLElement>(`[data-step="${step}"]`)?.dataset.digest ?? '';
    const subject = store.cellsOf(step)[0]?.subject ?? '';
    const result = await ask({ type: 'run', step, subject, digest, mode }, say);
    if (result && !isGood(result.outcome)) say(`Not yet: ${result.reason}`);
  }
}

const button = (label: string, look: string, act: () => unknown) =>
  h(
    'button',
    { type: 'button', class: `kfs-button ${look}`, hidden: true, onclick: () => void act() },
    label,
  );
