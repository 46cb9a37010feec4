/** Asks the runner once a second, while the page can be seen. The runner asks the machines only as long as that goes on. */
import type { Health, LabSwitch } from '../../../runner/protocol/messages.ts';
import { h, setText } from '../dom.ts';
import { ask } from '../runner.ts';
import { store } from '../store.ts';
import { ClusterView } from './view.ts';

const POLL_MS = 1000;
/** Without a new picture for so long, the page says how old its picture is. */
const OLD_MS = 5000;

/** Returns what ends it. */
export function showLive(host: HTMLElement, base: string): () => void {
  const view = new ClusterView(base, (machine, action) => void press(machine, action));
  const notice = h('p', { class: 'cluster-notice' }, 'Connecting to the runner…');
  const recording = h('a', { href: '?recording' }, 'watch a recording of three lab machines');
  const foot = h('p', { class: 'cluster-foot' }, 'In a terminal, ', h('code', {}, 'kfs health'));
  foot.append(' shows the same. You can also ', recording, '.');
  host.replaceChildren(notice, view.element, foot);
  let last: { health: Health; receivedAt: number } | undefined;
  let isAsking = false;

  async function press(machine: string, action: LabSwitch): Promise<void> {
    await ask({ type: 'lab.switch', machine, action });
    await look();
  }

  async function look(): Promise<void> {
    if (document.hidden) return;
    draw();
    if (isAsking || store.link !== 'on') return;
    isAsking = true;
    const health = await ask({ type: 'health' }, problem => setText(notice, problem));
    isAsking = false;
    if (health === undefined) return;
    last = health ? { health, receivedAt: Date.now() } : undefined;
    if (health) setText(notice, '');
    else if (!notice.querySelector('a')) notice.replaceChildren(...noPlan(base));
    draw();
  }

  function draw(): void {
    view.element.hidden = !last;
    if (!last) return;
    const ageMs = Date.now() - last.receivedAt;
    view.show(last.health, ageMs > OLD_MS ? ageMs : 0);
  }

  const again = () => void look();
  const timer = setInterval(again, POLL_MS);
  const undo = store.on('link', state => {
    if (state !== 'on') setText(notice, 'The runner isn’t connected, so this page can’t query the machines.');
    again();
  });
  document.addEventListener('visibilitychange', again);
  again();
  return () => {
    clearInterval(timer);
    undo();
    document.removeEventListener('visibilitychange', again);
  };
}

const noPlan = (base: string) => [
  store.planProblem
    ? 'Your plan has an error. Correct it under '
    : 'Your machines appear here once you have a ',
  h('a', { href: `${base}plan/` }, store.planProblem ? 'Plan' : 'plan'),
  '.',
];
