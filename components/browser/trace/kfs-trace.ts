/** Replaces the still picture of a recorded trace with the player. It works without a runner. */
import type { Trace } from '../../../cluster/services/messages.ts';
import { keptForBack } from '../kept-for-back.ts';
import { TracePlayer } from './player.ts';

class KfsTrace extends HTMLElement {
  connectedCallback(): void {
    if (this.querySelector('.trace-player')) return;
    const trace = JSON.parse(this.dataset.trace!) as Trace;
    const player = new TracePlayer(JSON.parse(this.dataset.links!));
    this.append(player.element);
    // A recording with a stopped component begins where it differs from the first one.
    const stopped = trace.events.findIndex(({ kind }) => kind === 'stopped');
    const name = `trace ${[...document.querySelectorAll('kfs-trace')].indexOf(this)}`;
    player.show(trace, Number(keptForBack(name, () => String(player.at)) ?? stopped));
  }
}

customElements.define('kfs-trace', KfsTrace);
