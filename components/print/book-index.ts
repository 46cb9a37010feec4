/** The index: where the glossary's terms are defined and used, and where each step is. */
import { h } from '../browser/dom.ts';

/** Links to all places, because only a link's target gets a sheet number. */
export function fillIndex(): void {
  const uses = Map.groupBy(
    document.querySelectorAll<HTMLAnchorElement>('.print-page .term > a'),
    ({ hash }) => decodeURIComponent(hash.slice(1)),
  );
  let count = 0;
  const terms = [...document.querySelectorAll('.print-page .glossary dt')].map(definition => {
    const places = (uses.get(definition.id) ?? []).map(use => {
      use.id ||= `index-${++count}`;
      return placeOf(use.id);
    });
    return entry(definition.textContent?.trim() ?? '', [...places, placeOf(definition.id, 'defined')]);
  });
  const steps = [...document.querySelectorAll<HTMLElement>('.print-page kfs-step[id]')]
    .map(({ id, dataset }) => ({ id, name: dataset.step ?? '' }))
    .sort((a, b) => a.name.localeCompare(b.name, 'en'))
    .map(({ id, name }) => entry(h('code', {}, name), [placeOf(id)]));
  document
    .querySelector('.print-index')
    ?.append(
      ...group('Terms', terms, 'A bold number is the page of the definition.'),
      ...group('Steps', steps),
    );
}

const placeOf = (id: string, kind?: string) => h('a', { href: `#${id}`, 'data-of': id, class: kind }, '000');

/** The spaces let the line break. If anything is wider than the sheet, Chromium shrinks the whole book to fit. */
const entry = (name: Node | string, places: HTMLElement[]) =>
  h('li', {}, name, h('span', {}, ...places.flatMap(place => [' ', place])));

const group = (title: string, entries: HTMLElement[], note?: string): HTMLElement[] =>
  entries.length === 0
    ? []
    : [h('h2', {}, title), ...(note ? [h('p', {}, note)] : []), h('ul', {}, ...entries)];

/** Each sheet once in an entry, in rising order. The index is last, so its length moves nothing else. */
export function numberIndex(sheets: Record<string, number>): void {
  const sheetOf = ({ dataset }: HTMLElement) => sheets[dataset.of ?? ''] ?? 0;
  for (const item of document.querySelectorAll('.print-index li > span')) {
    const places = [...item.querySelectorAll('a')];
    item.replaceChildren();
    const once = new Map(places.map(place => [sheetOf(place), place]));
    once.delete(0);
    for (const [sheet, place] of [...once].sort(([a], [b]) => a - b)) {
      place.textContent = String(sheet);
      item.append(', ', place);
    }
  }
}
