/** The page Machine. It has a script of its own, because it also works without a runner. */

import { computed, effect } from '@preact/signals';
import type { ExplainedMachine } from '../../../cluster/observe/explain/model/model.ts';
import { h, setText, withCode } from '../dom.ts';
import { ask, linkState, store } from '../runner.ts';
import { Explorer } from './explorer.ts';

class KfsMachine extends HTMLElement {
  #undo: (() => void)[] = [];

  connectedCallback(): void {
    const hasRunner = document.documentElement.dataset.runner === 'on';
    if (!hasRunner || new URLSearchParams(location.search).has('recording')) {
      void this.#showRecording(hasRunner);
      return;
    }
    this.#showLive();
    this.#undo.push(effect(() => void (linkState.value === 'no-runner' && this.#showRecording(false))));
  }

  disconnectedCallback(): void {
    for (const undo of this.#undo.splice(0)) undo();
  }

  #start(source: HTMLElement, notice: HTMLElement): Explorer {
    this.disconnectedCallback();
    const explorer = new Explorer(this.dataset.base ?? '/');
    this.#undo.push(() => explorer.stop());
    const { manual } = this.dataset;
    const foot = h(
      'p',
      { class: 'machine-foot' },
      'In a terminal, ',
      h('code', {}, 'kfs explain'),
      ' shows the same. ',
    );
    if (manual)
      foot.append(h('a', { href: manual }, 'Files and ports'), ' says how it works, and what it can’t see.');
    this.replaceChildren(source, notice, explorer.element, foot);
    return explorer;
  }

  async #showRecording(hasRunner: boolean): Promise<void> {
    const own = hasRunner
      ? h('a', { href: '?' }, 'Show your own machines.')
      : 'With a runner, this page shows your own.';
    const source = h(
      'p',
      { class: 'machine-source' },
      'A lab machine, recorded after the chapter ',
      h('em', {}, 'Test the cluster'),
      '. ',
      own,
    );
    const notice = h('p', { class: 'machine-notice', role: 'status' }, 'Loading the recording…');
    const explorer = this.#start(source, notice);
    const recording = await fetch(`${this.dataset.base ?? '/'}recordings/machine.json`)
      .then(response => (response.ok ? (response.json() as Promise<ExplainedMachine>) : undefined))
      .catch(() => undefined);
    setText(notice, recording ? '' : 'The recording couldn’t be loaded. Reload the page.');
    if (recording) explorer.show(recording);
  }

  #showLive(): void {
    const picker = h('select', { 'aria-label': 'Machine', onchange: () => void look() });
    const again = h(
      'button',
      { type: 'button', class: 'kfs-button', onclick: () => void look() },
      'Look again',
    );
    const when = h('span');
    const controls = h('span', { hidden: true }, picker, again, when);
    const source = h(
      'p',
      { class: 'machine-source' },
      controls,
      h('a', { href: '?recording' }, 'Browse a recorded lab machine'),
    );
    const notice = h('p', { class: 'machine-notice', role: 'status' }, 'Connecting to the runner…');
    const explorer = this.#start(source, notice);
    let shown = '';
    let latest = 0;

    async function look(): Promise<void> {
      const [machine, turn] = [picker.value, ++latest];
      if (picker.selectedIndex > 0 || location.search)
        history.replaceState(null, '', `?machine=${machine}${location.hash}`);
      if (machine !== shown) explorer.element.hidden = true;
      setText(notice, `Looking at ${machine}…`);
      setText(when, '');
      let problem = '';
      const explained = await ask({ type: 'explain', machine }, said => (problem = said));
      if (turn !== latest) return;
      notice.replaceChildren(...withCode(problem));
      // An older answer would pass for the machine's present state.
      explorer.element.hidden = !explained;
      shown = explained?.machine ?? '';
      if (!explained) return;
      setText(when, `As of ${new Date(explained.at).toLocaleTimeString()}`);
      explorer.show(explained);
    }

    const plan = computed(() => store.value.plan);
    const update = () => {
      if (linkState.value !== 'on') return;
      const names = plan.value?.machines.map(({ name }) => name) ?? [];
      const wanted = picker.value || new URLSearchParams(location.search).get('machine');
      picker.replaceChildren(...names.map(name => h('option', { selected: name === wanted }, name)));
      controls.hidden = names.length === 0;
      if (names.length === 0)
        notice.replaceChildren(
          'Your machines appear here once you have a valid ',
          h('a', { href: '/plan/' }, 'plan'),
          '.',
        );
      else if (latest === 0) void look();
    };
    this.#undo.push(effect(update));
  }
}

customElements.define('kfs-machine', KfsMachine);
