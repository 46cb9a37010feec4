/**
 * Opens a folded step when it applies to the reader's plan, is the next to do, runs, or needs attention. A support fold
 * shows its state and a button instead, and opens only when the reader must act.
 */

import { effect } from '@preact/signals';
import { isComplete } from '../../runner/events.ts';
import type { Cell, CellView } from '../../runner/protocol/messages.ts';
import { Icon } from './icon.tsx';
import { store } from './runner.ts';
import { runSeries } from './series.tsx';
import { isActive } from './series-view.ts';
import { onRoute } from './standing.ts';
import { canRunSeries, cellsOf } from './state.ts';
import { isGoing, lookOf, needsReader, URGENCY } from './step-view.ts';
import { Button, mounted } from './ui.tsx';

const isQuiet = ({ status }: Cell): boolean => ['todo', 'done', 'skipped'].includes(status);

const isCalling = (cell: CellView): boolean =>
  ['failed', 'drifted', 'interrupted', 'lost'].includes(cell.status) || needsReader(cell) || !!cell.refusal;

const stepsIn = (parent: ParentNode): string[] =>
  [...parent.querySelectorAll<HTMLElement>('kfs-step')].map(step => step.dataset.step ?? '');

/** The steps below it can't run until it has. */
function isAwaited(id: string): boolean {
  const step = store.value.steps.get(id);
  if (!step || step.kind === 'show' || step.asked || step.lesson || step.drill || step.byHand || step.either)
    return false;
  return cellsOf(store.value, id).some(({ status }) => !['done', 'skipped'].includes(status));
}

export function watchFolds(): void {
  const page = stepsIn(document);
  for (const fold of document.querySelectorAll<HTMLDetailsElement>('.kfs-folded')) {
    const steps = stepsIn(fold);
    const isSupport = fold.matches('.kfs-support > *');
    const title = fold.querySelector('.kfs-folded-title')?.textContent ?? '';
    if (isSupport) fold.before(mounted(<Support {...{ steps, title }} />));
    let before = '';
    const update = (): void => {
      const cells = steps.flatMap(id => cellsOf(store.value, id));
      const reasons = [
        ...('byPlan' in fold.dataset && cells.length > 0 ? ['plan'] : []),
        ...(!isSupport && steps.includes(page.find(isAwaited) ?? '') ? ['next'] : []),
        ...cells.filter(cell => (isSupport ? isCalling(cell) : !isQuiet(cell))).map(({ status }) => status),
      ].join();
      // Only news opens it, so that it stays closed after the reader has closed it.
      if (reasons !== '' && reasons !== before) fold.open = true;
      before = reasons;
    };
    effect(update);
  }
}

function Support({ steps, title }: { steps: string[]; title: string }) {
  const state = store.value;
  // Naming a drill as the first or the last step would ask for it.
  const usual = steps.flatMap(id => state.steps.get(id) ?? []).filter(({ drill, asked }) => !drill && !asked);
  const { steps: wanted, route } = onRoute(state, usual);
  const own = wanted.map(({ id }) => id);
  const cells = own.flatMap(id => cellsOf(state, id));
  const [first] = cells.map(lookOf).sort((a, b) => rank(a.status) - rank(b.status));
  if (!first) return null;
  const open = new Set(cells.filter(({ status }) => !isComplete(status)).map(({ step }) => step)).size;
  const total = new Set(cells.map(({ step }) => step)).size;
  return (
    <span class="kfs-support-line not-content" data-status={first.status} tabindex={-1}>
      <span class="kfs-state">
        <Icon name={first.status} />
        {first.status === 'todo' && open < total ? `${open} of ${total} not run` : first.words}
      </span>
      {open > 0 && !cells.some(isGoing) && (
        <Button
          look="primary"
          disabled={!canRunSeries(state) || isActive(state.series)}
          act={() => runSeries({ what: [], from: own[0], to: own.at(-1), route })}
        >
          <Icon name="play" />
          Run<span class="sr-only">: {title}</span>
        </Button>
      )}
    </span>
  );
}

/** A fold is proven if its other steps are skipped. */
const rank = (status: Cell['status']): number =>
  status === 'skipped' ? URGENCY.length : URGENCY.indexOf(status);
