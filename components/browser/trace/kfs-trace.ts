/** Replaces the still picture of a recorded trace with the player. It works without a runner. */
import type { Trace } from '../../../cluster/services/messages.ts';
import { TracePlayer } from './player.ts';

class KfsTrace extends HTMLElement {
  connectedCallback(): void {
    if (this.querySelector('.trace-player')) return;
    const trace = JSON.parse(this.dataset.trace!) as Trace;
    const player = new TracePlayer(JSON.parse(this.dataset.links!));
    this.append(player.element);
    // A recording with a stopped component begins where it differs from the first one.
    player.show(
      trace,
      trace.events.findIndex(({ kind }) => kind === 'stopped'),
    );
  }
}

customElements.define('kfs-trace', KfsTrace);
