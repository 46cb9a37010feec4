/** Starts a series, follows it, and says how it stands. */
import { effect, signal } from '@preact/signals';
import type { Question } from '../../runner/protocol/messages.ts';
import { askNames } from './ask-names.tsx';
import { Icon } from './icon.tsx';
import { ask, store } from './runner.ts';
import { goingSteps, isActive } from './series-view.ts';
import { stepHref } from './state.ts';
import { Button, withCode } from './ui.tsx';

export type Wanted = Omit<Question<'series.preview'>, 'type' | 'book'>;

const MOST_NAMED = 3;
let hasAsked = false;

/** The runner refuses if the book is no longer the one that this page shows. */
export async function runSeries(wanted: Wanted): Promise<void> {
  const book = store.value.shown;
  const threats = (await ask({ type: 'series.preview', ...wanted, book }))?.destroying;
  const destroy = threats && (threats.length > 0 ? await askNames(threats) : []);
  if (!destroy) return;
  hasAsked = true;
  await ask({ type: 'series', ...wanted, book, ...(destroy.length > 0 && { destroy }) });
}

/** The step whose terminal takes the keyboard as soon as it can. */
export const promptWanted = signal(/^#step-(.+)/.exec(location.hash)?.[1]);

const controlsOf = (step = '') => document.querySelector(`kfs-step[data-step="${step}"] .kfs-controls`);

/** As a terminal does with its output, the page moves on to the next step only while the last one is in view. */
export function followSeries(): void {
  let last: Element | undefined;
  effect(() => {
    const state = store.value;
    if (!isActive(state.series)) last = undefined;
    const controls = isActive(state.series) ? controlsOf(goingSteps(state)[0]?.cell.step) : null;
    const line = controls?.closest('.kfs-support:has(> :not([open]) kfs-step)');
    const next = line ?? controls;
    if (!next || next === last) return;
    const box = last?.getBoundingClientRect();
    const follows = box
      ? box.bottom > 0 && box.top < innerHeight
      : hasAsked || (scrollY === 0 && !location.hash);
    if (follows) next.scrollIntoView({ behavior: 'instant', block: line ? 'nearest' : 'start' });
    last = next;
    hasAsked = false;
  });
}

function StepLink({ step, subject }: { step: string; subject: string }) {
  const go = (event: MouseEvent) => {
    const controls = controlsOf(step);
    if (!controls?.checkVisibility()) return;
    event.preventDefault();
    controls.scrollIntoView();
    promptWanted.value = step;
  };
  return (
    <a href={stepHref(store.value, step)} onClick={go}>
      {step} on {subject}
    </a>
  );
}

/** The steps that wait for the reader, or else the one that a series is at. */
export function Going() {
  const going = goingSteps(store.value);
  const named = going.filter(({ isCalling }, at) => isCalling || (at === 0 && isActive(store.value.series)));
  return named.slice(0, MOST_NAMED).map(({ cell, status, words }) => (
    <p class="kfs-going" data-status={status}>
      <span class="kfs-state">
        <Icon name={status} />
        {words}
      </span>{' '}
      <StepLink step={cell.step} subject={cell.subject} />
    </p>
  ));
}

/** What kept the last series from passing. `except` are cells that the page lists anyway. */
export function Problems({ except = [] }: { except?: { step: string; subject: string }[] }) {
  const { problems = [], note } = store.value.series ?? {};
  const named = problems.filter(
    one => !except.some(({ step, subject }) => step === one.step && subject === one.subject),
  );
  return [
    named.slice(0, MOST_NAMED).map(({ step, subject, reason }) => (
      <p class="kfs-chapter-words">
        <StepLink step={step} subject={subject} />: {withCode(reason)}
      </p>
    )),
    named.length > MOST_NAMED && <p class="kfs-chapter-words">And {named.length - MOST_NAMED} more.</p>,
    note && <p class="kfs-chapter-words">{withCode(note)}</p>,
  ];
}

export function StopSeries() {
  const { series, link } = store.value;
  if (series?.state !== 'running') return null;
  return (
    <Button look="danger" disabled={link !== 'on'} act={() => ask({ type: 'series.stop', id: series.id })}>
      <Icon name="stop" />
      Stop after this step
    </Button>
  );
}
