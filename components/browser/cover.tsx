/** On the cover and in the outline: where to continue, and a button for each route. */
import { ways } from 'virtual:ways';
import { canTick, choose, hasRunner, nextStop, route, stops, ticked } from './reading/reader.ts';
import { BASE, saved } from './reading/saved.ts';
import { ask, store } from './runner.ts';
import { endOf, hasBegun, hrefOf, standing, standingSentence } from './standing.ts';
import { canRunSeries } from './state.ts';
import { Button, mounted } from './ui.tsx';

/** Undefined until the reader has run a step, or without a runner has opened or ticked a page of the route. */
function progress() {
  if (hasRunner.value) {
    const now = standing(store.value);
    if (!now || !hasBegun(now)) return undefined;
    const end = now.route?.ending ? endOf(now) : { href: '/progress/', title: 'No step is left to do' };
    const next = now.next ? { href: hrefOf(now.next), title: `Continue: ${now.next.title}` } : end;
    return { ...next, words: `Progress: ${standingSentence(store.value, now)}`, more: '/progress/' };
  }
  const done = ticked(stops.value);
  if (done === 0 && !stops.value.some(({ slug }) => slug === saved.value.last)) return undefined;
  const [next, more] = [nextStop(), BASE + ways.chooser];
  return {
    href: next ? BASE + next.path : more,
    title: next ? `Continue: ${next.title}` : 'Choose another route',
    words: `${route.value?.title ?? 'The whole book'}: ${done} of ${stops.value.length} pages done by you`,
    more,
  };
}

/** A link that begins a route also chooses it. */
const chooses = (name: string) => (event: MouseEvent) => {
  const { href } = event.currentTarget as HTMLAnchorElement;
  // The page must stay until the runner has the choice.
  const waits = hasRunner.value && !event.ctrlKey && !event.metaKey && !event.shiftKey;
  if (waits) event.preventDefault();
  void choose(name).then(() => waits && location.assign(href));
};

/** Once the reader has begun, "Begin" becomes "Continue". */
export function addProgress(host: HTMLElement): void {
  const first = host.querySelector<HTMLAnchorElement>('a.first');
  function First() {
    const [now, begun] = [progress(), route.value ?? ways.routes[0]];
    const begin = begun
      ? { href: `${BASE}${begun.pages[0]}/`, title: `Begin: ${begun.title}` }
      : { href: first?.getAttribute('href') ?? '', title: first?.textContent };
    const { href, title } = now ?? begin;
    return (
      <a class="first" href={href} onClick={!now && begun ? chooses(begun.name) : undefined}>
        {title}
      </a>
    );
  }
  function HowFar() {
    const now = progress();
    return (
      <a href={now?.more} class="how-far" hidden={!now}>
        {now?.words}
      </a>
    );
  }
  first?.replaceWith(mounted(<First />));
  host.append(mounted(<HowFar />));
}

export function addChoice(host: HTMLElement): void {
  const name = host.dataset.route!;
  host.querySelector<HTMLElement>('.title a')?.addEventListener('click', chooses(name));
  host.append(mounted(<Choice name={name} />, 'p', 'choice'));
}

/** With a runner, the lab's route runs by itself. */
function Choice({ name }: { name: string }) {
  const state = store.value;
  const { book, plan, shown } = state;
  if (!hasRunner.value && !canTick.value) return null;
  const isLab = book?.routes.find(each => each.name === name)?.lab;
  const lacksLab = isLab && !plan?.lab;
  async function follow() {
    if (!(await choose(name))) return;
    if (!hasRunner.value) return location.assign(BASE + (nextStop() ?? stops.value[0]!).path);
    const next = standing(store.value)?.next;
    if (!isLab) return location.assign(next ? hrefOf(next) : '/progress/');
    // As with `kfs run --lab`, the steps may erase the lab's own disks.
    const destroy = plan?.lab ? plan.machines.map(machine => machine.name) : [];
    if (await ask({ type: 'series', what: [], route: name, book: shown, destroy }))
      location.assign('/progress/');
  }
  const why = plan ? 'Your plan is for real machines.' : 'There is no lab yet.';
  const isReady = isLab ? !lacksLab && canRunSeries(state) : state.link === 'on';
  return (
    <>
      <Button disabled={hasRunner.value && !isReady} act={follow}>
        {isLab ? 'Run it in the lab' : 'Follow this route'}
      </Button>
      <span>{lacksLab ? why : name === route.value?.name && 'This is your route.'}</span>
    </>
  );
}
