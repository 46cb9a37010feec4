/** Draws one moment of a cluster, live or recorded. */
import type { Health, LabSwitch } from '../../../runner/protocol/messages.ts';
import { h } from '../dom.ts';
import { icon } from '../icons.ts';
import { morph } from './morph.ts';
import { network } from './network.ts';
import { changesPanel, findingsPanel, historyPanel, partsPanel } from './panels.ts';
import { age, minutes } from './times.ts';

const ICONS = { well: 'done', unwell: 'failed', asking: 'running', empty: 'todo', old: 'stale' } as const;

export class ClusterView {
  readonly element = h('div', { class: 'cluster-view' });
  readonly #base: string;
  readonly #canPress: boolean;
  readonly #startedAt: number | undefined;
  #shown: { health: Health; ageMs: number } | undefined;
  /** The machine whose details are shown. */
  #open: string | undefined;

  /** A recording has no `press`, and counts its times from `startedAt`. */
  constructor(base: string, press?: (machine: string, action: LabSwitch) => void, startedAt?: number) {
    this.#base = base;
    this.#canPress = press !== undefined;
    this.#startedAt = startedAt;
    this.element.addEventListener('click', ({ target }) => {
      const { machine, action } = (target as Element).closest('button')?.dataset ?? {};
      if (!machine || !this.#shown) return;
      if (action) return press?.(machine, action as LabSwitch);
      this.#open = this.#open === machine ? undefined : machine;
      this.show(this.#shown.health, this.#shown.ageMs);
    });
  }

  /** `ageMs`: how old the whole picture is, if that's worth saying. */
  show(health: Health, ageMs = 0): void {
    this.#shown = { health, ageMs };
    const now = health.at + ageMs;
    const verdict = ageMs > 0 ? 'old' : health.verdict;
    const start = this.#startedAt;
    const clock = (at: number) =>
      start === undefined ? new Date(at).toLocaleTimeString() : minutes(at - start);
    morph(this.element, [
      h(
        'p',
        { class: 'cluster-verdict', 'data-verdict': verdict },
        icon(ICONS[verdict]),
        h('span', { role: this.#canPress && 'status' }, health.headline),
        ageMs > 0 && h('strong', {}, `That was ${age(ageMs)}.`),
      ),
      network(health, { now, open: this.#open, canPress: this.#canPress }),
      h(
        'div',
        { class: 'cluster-side' },
        findingsPanel(health, this.#base),
        changesPanel(health, clock),
        historyPanel(health),
      ),
      partsPanel(health, this.#base, now),
    ]);
    this.element.toggleAttribute('data-old', ageMs > 0);
  }
}
