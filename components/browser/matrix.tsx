/** Every step by every machine, folded away at first: filtered, one tab stop, each cell the way to its transcript or its step. */
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { absenceWords, countNote, progressOf, progressWords } from '../../runner/progress.ts';
import type { CellView, StepInfo } from '../../runner/protocol/messages.ts';
import { Icon } from './icon.tsx';
import { store } from './runner.ts';
import { allCells, cellsOf, subjectsOf } from './state.ts';
import { lookOf } from './step-view.ts';
import { hash, Select } from './ui.tsx';
import { STATUS_WORDS } from './words.ts';

const UNFOLDED = 'kfs.matrix';
const NO_FILTER = { text: '', status: '', chapter: '', machine: '' };
type Filter = typeof NO_FILTER;

export default function Matrix() {
  const state = store.value;
  const [isOpen, setOpen] = useState(sessionStorage.getItem(UNFOLDED) === 'true');
  const [filter, setFilter] = useState(NO_FILTER);
  const fold = useRef<HTMLDetailsElement>(null);
  useLayoutEffect(() => sessionStorage.setItem(UNFOLDED, String(isOpen)), [isOpen]);
  // `#steps=CHAPTER` unfolds the rows of one chapter.
  const named = state.book && /^#steps=(.+)$/.exec(hash.value)?.[1];
  useLayoutEffect(() => {
    if (!named) return;
    // The same link must work again after the reader has changed the filter.
    history.replaceState(history.state, '', location.pathname);
    hash.value = '';
    setFilter({ ...NO_FILTER, chapter: decodeURIComponent(named) });
    setOpen(true);
    requestAnimationFrame(() => {
      fold.current?.querySelector<HTMLElement>('[aria-label="Chapter"]')?.focus({ preventScroll: true });
      fold.current?.scrollIntoView();
    });
  }, [named]);
  const chapters = state.book?.chapters.filter(({ steps }) => steps.length > 0) ?? [];
  const select = (key: keyof Filter, label: string, all: string, options: (string | string[])[]) => (
    <Select
      label={label}
      value={filter[key]}
      options={[['', all], ...options]}
      choose={value => setFilter({ ...filter, [key]: value })}
    />
  );
  return (
    <details ref={fold} class="kfs-fold" open={isOpen} onToggle={event => setOpen(event.currentTarget.open)}>
      <summary>Every step on every machine</summary>
      <search class="kfs-filters" aria-label="Filter the steps">
        <input
          type="search"
          placeholder="Step or heading"
          aria-label="Text of the step"
          value={filter.text}
          onInput={event => setFilter({ ...filter, text: event.currentTarget.value })}
        />
        {select('status', 'State', 'Any state', Object.entries(STATUS_WORDS))}
        {select(
          'chapter',
          'Chapter',
          'Every chapter',
          chapters.map(({ slug, number, title }) => [slug, `${number} ${title}`.trim()]),
        )}
        {select('machine', 'Machine', 'Every machine', subjectsOf(state))}
      </search>
      {isOpen && <Grid {...filter} />}
    </details>
  );
}

function Grid({ text, status, chapter, machine }: Filter) {
  const state = store.value;
  const table = useRef<HTMLTableElement>(null);
  const fits = (cell: CellView) =>
    (!status || lookOf(cell).status === status) && (!machine || cell.subject === machine);
  // Of many machines, a state's filter leaves the columns that have it.
  const having = new Set(
    allCells(state)
      .filter(fits)
      .map(({ subject }) => subject),
  );
  const machines = machine ? [machine] : subjectsOf(state).filter(name => !status || having.has(name));
  const isWanted = ({ id, heading }: StepInfo) =>
    `${id} ${heading}`.toLowerCase().includes(text.trim().toLowerCase()) &&
    (!(status || machine) || cellsOf(state, id).some(fits));
  const groups = (state.book?.chapters ?? [])
    .filter(({ slug }) => !chapter || slug === chapter)
    .map(each => ({ ...each, all: each.steps.flatMap(id => state.steps.get(id) ?? []) }))
    .map(each => ({
      ...each,
      rows: each.all.filter(isWanted),
      progress: progressOf(each.all, id => cellsOf(state, id)),
    }))
    .filter(({ rows }) => rows.length > 0);
  const count = groups.flatMap(({ rows }) => rows).length;
  // One tab stop for the grid, and the arrow keys inside it.
  const stop = () => table.current?.querySelector<HTMLElement>('td a[tabindex="0"]');
  useLayoutEffect(() => (stop() ?? table.current?.querySelector('td a'))?.setAttribute('tabindex', '0'));
  const moveStop = ({ target }: FocusEvent) => {
    if (!(target instanceof HTMLElement) || !target.matches('td a')) return;
    stop()?.setAttribute('tabindex', '-1');
    target.tabIndex = 0;
  };
  return (
    <>
      <p class="kfs-count" role="status">
        {count === 0 ? 'No step matches.' : `${count} ${count === 1 ? 'row' : 'rows'}.`}
      </p>
      <div class="kfs-grid-holder" tabindex={-1}>
        <table
          ref={table}
          class="kfs-grid"
          role="grid"
          aria-label="Steps by machines"
          onKeyDown={move}
          onFocusIn={moveStop}
        >
          <thead>
            <tr>
              <th scope="col">Step</th>
              {machines.map(name => (
                <th scope="col" class="kfs-machine">
                  <span>{name}</span>
                </th>
              ))}
            </tr>
          </thead>
          {groups.map(({ slug, number, title, all, rows, progress }) => (
            <tbody key={slug}>
              <tr class="kfs-grid-chapter">
                <th colspan={machines.length + 1} scope="rowgroup">
                  <a href={`/${slug}/`}>{`${number} ${title}`.trim()}</a>{' '}
                  <span class="kfs-grid-progress">
                    {progress.total === 0 ? absenceWords(all, state.plan !== null) : progressWords(progress)}
                  </span>
                </th>
              </tr>
              {rows.map(step => (
                <Row key={step.id} step={step} cells={cellsOf(state, step.id)} machines={machines} />
              ))}
            </tbody>
          ))}
        </table>
      </div>
    </>
  );
}

/** Fifty machines have tens of thousands of cells, so a row is drawn again only when its own have changed. */
function Row({ step, cells, machines }: { step: StepInfo; cells: CellView[]; machines: string[] }) {
  const page = `/${step.page}/#step-${step.id}`;
  const place = (cell: CellView | undefined) => {
    if (!cell) return <td class="kfs-none" />;
    const { status, words } = lookOf(cell);
    const label = `${step.id} on ${cell.subject}: ${words}`;
    // Whatever needs the reader is dealt with at the step.
    const href = status === 'done' && cell.run ? `#run=${encodeURIComponent(cell.output ?? cell.run)}` : page;
    return (
      <td data-status={status}>
        <a
          tabindex={-1}
          href={href}
          aria-label={label}
          title={`${label}. ${cell.reason.replaceAll('`', '')}`}
        >
          <Icon name={status} />
        </a>
      </td>
    );
  };
  const draw = () => (
    <tr>
      <th scope="row">
        <a href={page} tabindex={-1}>
          {step.id}
        </a>
        {countNote(step) && <small>{countNote(step)}</small>}
      </th>
      {machines.map(name => place(cells.find(({ subject }) => subject === name)))}
    </tr>
  );
  return useMemo(draw, [step, cells, machines.join()]);
}

/** How many cells a key moves in its row, or else in its column. */
const ACROSS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1 };
const DOWN: Record<string, number> = {
  ArrowUp: -1,
  ArrowDown: 1,
  PageUp: -15,
  PageDown: 15,
  Home: -Infinity,
  End: Infinity,
};

function move(event: KeyboardEvent): void {
  const link = event.target as HTMLElement;
  const place = link.closest('td');
  const by = ACROSS[event.key] ?? DOWN[event.key];
  if (!place || !by) return;
  event.preventDefault();
  const [within, selector] =
    event.key in ACROSS ? ['tr', 'td a'] : ['table', `td:nth-child(${place.cellIndex + 1}) a`];
  const links = [...place.closest(within)!.querySelectorAll<HTMLElement>(selector)];
  links[Math.max(0, Math.min(links.length - 1, links.indexOf(link) + by))]?.focus();
}
