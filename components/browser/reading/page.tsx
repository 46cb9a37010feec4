/** On a page: its place on the route, Previous and Next, the reader's tick, and the marks in the contents. */
import { ways } from 'virtual:ways';
import { effect } from '@preact/signals';
import { render } from 'preact';
import { Icon } from '../icon.tsx';
import { mounted } from '../ui.tsx';
import { canTick, hasRunner, here, nextStop, place, route, stops, ticked, ticks } from './reader.ts';
import { BASE, save, saved } from './saved.ts';
import { around, type Stop } from './way.ts';

export function followReader(): void {
  for (const link of document.querySelectorAll<HTMLElement>('.book-contents a[data-chapter]')) {
    const slug = link.dataset.chapter!;
    link.append(mounted(<Mark slug={slug} />));
    effect(() => {
      link.dataset.route = route.value ? (stopsIn(slug).length > 0 ? 'on' : 'off') : '';
    });
  }
  effect(() => {
    if (hasRunner.value) return;
    const isFollowed = route.peek() !== undefined || saved.peek().done.length > 0;
    save(() => (isFollowed && place.peek() >= 0 ? { last: here } : {}));
  });
  const foot = document.querySelector<HTMLElement>('nav.foot');
  if (!foot || !ways.pages.some(({ slug }) => slug === here)) return;
  document.querySelector('.opener')?.append(mounted(<Place />));
  foot.before(mounted(<Tick />));
  const inBook = [...foot.querySelectorAll('a')].map(link => ({
    rel: link.rel,
    href: link.getAttribute('href')!,
    way: link.querySelector('.way')!.textContent,
    title: link.querySelector('.title')!.textContent,
  }));
  foot.replaceChildren();
  render(<Foot inBook={inBook} />, foot);
}

const stopsIn = (slug: string) => stops.value.filter(stop => stop.slug === slug || stop.chapter === slug);

function Mark({ slug }: { slug: string }) {
  const own = stopsIn(slug);
  const counted = own.length > 0 ? own : [{ slug }];
  const [done, total] = [ticked(counted), counted.length];
  const words = done === total ? 'done by you' : `${done} of ${total} pages done by you`;
  return [
    route.value && own.length === 0 && <span class="sr-only"> (not on your route)</span>,
    done > 0 && (
      <span class="kfs-ticked" title={words}>
        <span aria-hidden="true">{done === total ? <Icon name="done" /> : `${done}/${total}`}</span>
        <span class="sr-only"> ({words})</span>
      </span>
    ),
  ];
}

function Place() {
  const [total, done] = [stops.value.length, ticked(stops.value)];
  if (!route.value && done === 0) return null;
  const back = place.value < 0 && canTick.value && nextStop();
  return (
    <div class="kfs-place">
      <p>
        <a href={BASE + ways.chooser}>{route.value?.title ?? 'The whole book'}</a>
        {place.value < 0 ? ': this page is beside your route.' : `: page ${place.value + 1} of ${total}.`}{' '}
        {back ? <a href={BASE + back.path}>Continue: {back.title}</a> : done > 0 && `${done} done by you.`}
      </p>
      {canTick.value && <progress aria-label="Pages done by you" max={total} value={done} />}
    </div>
  );
}

function Tick() {
  if (!canTick.value) return null;
  const isDone = ticks.value.includes(here);
  const toggle = () =>
    save(({ done }) => ({ done: isDone ? done.filter(slug => slug !== here) : [...done, here] }));
  return (
    <label class="kfs-tick">
      <input type="checkbox" checked={isDone} onChange={toggle} />
      {isDone ? 'Done by you' : 'Mark this page as done'}
    </label>
  );
}

function Foot({ inBook }: { inBook: Record<'rel' | 'href' | 'way' | 'title', string>[] }) {
  const near = route.value && around(ways.pages, stops.value, here, place.value >= 0);
  const to = (rel: string, way: string, { number, path, title }: Stop) => ({
    rel,
    href: BASE + path,
    way: number ? `${way} · ${number}` : way,
    title,
  });
  const end = {
    rel: 'next',
    href: BASE + ways.chooser,
    way: 'Your route ends here',
    title: 'Choose another route',
  };
  const links = near
    ? [
        ...(near.prev ? [to('prev', 'Previous', near.prev)] : []),
        near.next ? to('next', 'Next', near.next) : end,
      ]
    : inBook;
  return links.map(({ rel, href, way, title }) => (
    <a key={rel} href={href} rel={rel}>
      <span class="way">{way}</span>
      <span class="title">{title}</span>
    </a>
  ));
}
