/** The page Cluster. It has a script of its own, because it also works without a runner. */
import { store } from '../store.ts';
import { showLive } from './live.ts';
import { playRecording } from './playback.ts';

class KfsCluster extends HTMLElement {
  #stop: (() => void) | undefined;
  #undo: (() => void) | undefined;

  connectedCallback(): void {
    const base = this.dataset.base ?? '/';
    const hasRunner = document.documentElement.dataset.runner === 'on';
    const isLive = hasRunner && !new URLSearchParams(location.search).has('recording');
    this.#stop = isLive ? showLive(this, base) : playRecording(this, base, hasRunner);
    this.#undo = store.on('link', state => {
      if (state !== 'no-runner') return;
      this.#stop?.();
      this.#stop = playRecording(this, base, false);
    });
  }

  disconnectedCallback(): void {
    this.#stop?.();
    this.#undo?.();
  }
}

customElements.define('kfs-cluster', KfsCluster);
