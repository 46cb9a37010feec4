/** Plays what `kfs health --record` wrote, with the same view as the live page. */
import type { Recording } from '../../../runner/protocol/messages.ts';
import { h, setText } from '../dom.ts';
import { type Caption, captionsOf } from './captions.ts';
import { momentOf } from './moments.ts';
import { minutes } from './times.ts';
import { ClusterView } from './view.ts';

const FILE = 'recordings/cluster.json';
const TICK_MS = 250;
const SPEEDS = [1, 4, 10];
const USUAL_SPEED = 4;

/** Returns what ends it. */
export function playRecording(host: HTMLElement, base: string, hasRunner: boolean): () => void {
  const ended = new AbortController();
  const notice = h('p', { class: 'cluster-notice' }, 'Loading the recording…');
  host.replaceChildren(notice);
  fetch(base + FILE, { signal: ended.signal })
    .then(response => response.json() as Promise<Recording>)
    .then(recording => {
      const view = new ClusterView(base, undefined, recording.first.at);
      host.replaceChildren(
        about(recording, base, hasRunner),
        ...controls(recording, view, base, ended.signal),
        view.element,
      );
    })
    .catch(() => setText(notice, 'The recording didn’t load. Reload the page to try again.'));
  return () => ended.abort();
}

const about = ({ first }: Recording, base: string, hasRunner: boolean) =>
  h(
    'p',
    { class: 'cluster-about' },
    h('strong', {}, 'This is a recording'),
    ` of ${first.machines.length} lab machines, one of which loses power. You’ll build this cluster in `,
    h('a', { href: `${base}many-machines/scale-out/` }, 'Scale out'),
    '. ',
    ...(hasRunner
      ? [h('a', { href: `${base}cluster/` }, 'Back to your own cluster'), '.']
      : ['With the runner, this page shows your own cluster, and you pull the lab’s cables yourself.']),
  );

function controls(recording: Recording, view: ClusterView, base: string, signal: AbortSignal): HTMLElement[] {
  const start = recording.first.at;
  const length = Math.ceil(((recording.frames.at(-1)?.at ?? start) - start) / 1000);
  const play = h('button', { type: 'button', class: 'kfs-button primary' });
  const position = h('input', { type: 'range', min: 0, max: length, value: 0, 'aria-label': 'Position' });
  const time = h('span', { class: 'kfs-replay-time', 'aria-hidden': 'true' });
  const options = SPEEDS.map(value => h('option', { value, selected: value === USUAL_SPEED }, `${value}×`));
  const speed = h('select', { class: 'kfs-button', 'aria-label': 'Speed' }, ...options);
  let seconds = 0;
  let isPlaying = !matchMedia('(prefers-reduced-motion: reduce)').matches;

  const captions = captionsPanel(captionsOf(recording), base, second => {
    isPlaying = false;
    moveTo(second);
  });

  const moveTo = (wanted: number) => {
    seconds = Math.min(wanted, length);
    if (seconds === length) isPlaying = false;
    position.value = String(Math.floor(seconds));
    position.setAttribute('aria-valuetext', minutes(seconds * 1000));
    setText(time, `${minutes(seconds * 1000)} / ${minutes(length * 1000)}`);
    setText(play, isPlaying ? 'Pause' : seconds === length ? 'Play again' : 'Play');
    captions.show(seconds);
    view.show(momentOf(recording, start + seconds * 1000));
  };
  play.addEventListener('click', () => {
    isPlaying = !isPlaying;
    moveTo(seconds === length ? 0 : seconds);
  });
  position.addEventListener('input', () => {
    isPlaying = false;
    moveTo(position.valueAsNumber);
  });
  const timer = setInterval(() => {
    if (isPlaying && !document.hidden) moveTo(seconds + (Number(speed.value) * TICK_MS) / 1000);
  }, TICK_MS);
  signal.addEventListener('abort', () => clearInterval(timer));
  moveTo(0);
  const bar = h(
    'div',
    { class: 'kfs-replay-bar', role: 'group', 'aria-label': 'Recording' },
    play,
    position,
    time,
    speed,
  );
  return [bar, captions.element];
}

/** All texts share one place, so that the drawing below doesn't jump when the caption changes. */
function captionsPanel(captions: Caption[], base: string, pauseAt: (second: number) => void) {
  const items = captions.map(({ second, title, text, see }) => ({
    button: h(
      'button',
      { type: 'button', onclick: () => pauseAt(second) },
      h('span', {}, minutes(second * 1000)),
      ` ${title}`,
    ),
    words: h('p', {}, text, ...(see ? [' See ', h('a', { href: base + see.path }, see.title), '.'] : [])),
  }));
  const element = h(
    'section',
    { class: 'cluster-captions', 'aria-label': 'Captions' },
    h('ol', {}, ...items.map(({ button }) => h('li', {}, button))),
    h('div', {}, ...items.map(({ words }) => words)),
  );
  const show = (seconds: number): void => {
    const current = captions.findLastIndex(({ second }) => second <= seconds);
    for (const [index, { button, words }] of items.entries()) {
      button.ariaCurrent = index === current ? 'step' : null;
      words.style.visibility = index === current ? '' : 'hidden';
    }
  };
  return { element, show };
}
