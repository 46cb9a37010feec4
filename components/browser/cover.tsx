/** On the cover and in the outline: where to continue, and a button for each route. */
import { ask, store } from './runner.ts';
import { endOf, hasBegun, hrefOf, standing, standingSentence } from './standing.ts';
import { canRunSeries } from './state.ts';
import { Button, mounted } from './ui.tsx';

/** Once the reader has run a step, "Begin" becomes "Continue", with a link to Progress. */
export function addProgress(host: HTMLElement): void {
  const first = host.querySelector<HTMLAnchorElement>('a.first');
  const begin = { href: first?.getAttribute('href') ?? '', title: first?.textContent };
  function First() {
    const now = standing(store.value);
    const end = now?.route?.ending ? endOf(now) : { href: '/progress/', title: 'No step is left to do' };
    const next = now?.next ? { href: hrefOf(now.next), title: `Continue: ${now.next.title}` } : end;
    const { href, title } = now && hasBegun(now) ? next : begin;
    return (
      <a class="first" href={href}>
        {title}
      </a>
    );
  }
  function HowFar() {
    const now = standing(store.value);
    return (
      <a href="/progress/" class="how-far" hidden={!now || !hasBegun(now)}>
        Progress: {now && standingSentence(store.value, now)}
      </a>
    );
  }
  first?.replaceWith(mounted(<First />));
  host.append(mounted(<HowFar />));
}

export const addChoice = (host: HTMLElement) =>
  host.append(mounted(<Choice name={host.dataset.route!} />, 'p', 'choice'));

/** The lab's route runs by itself. */
function Choice({ name }: { name: string }) {
  const state = store.value;
  const { book, plan, shown } = state;
  const route = book?.routes.find(each => each.name === name);
  const lacksLab = route?.lab && !plan?.lab;
  async function follow() {
    if ((await ask({ type: 'route', name })) === undefined) return;
    const next = standing(store.value)?.next;
    if (!route?.lab) return location.assign(next ? hrefOf(next) : '/progress/');
    // As with `kfs run --lab`, the steps may erase the lab's own disks.
    const destroy = plan?.lab ? plan.machines.map(machine => machine.name) : [];
    if (await ask({ type: 'series', what: [], route: name, book: shown, destroy }))
      location.assign('/progress/');
  }
  const why = plan ? 'Your plan is for real machines.' : 'There is no lab yet.';
  return (
    <>
      <Button
        disabled={!route || lacksLab || (route.lab ? !canRunSeries(state) : state.link !== 'on')}
        act={follow}
      >
        {route?.lab ? 'Run it in the lab' : 'Follow this route'}
      </Button>
      <span>{lacksLab ? why : name === state.route && 'This is your route.'}</span>
    </>
  );
}
