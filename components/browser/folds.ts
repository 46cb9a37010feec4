/** Opens a folded step when it applies to the reader's plan, is the next to do, runs, or needs attention. */

import { effect } from '@preact/signals';
import type { Cell } from '../../runner/protocol/messages.ts';
import { store } from './runner.ts';
import { cellsOf } from './state.ts';

const isQuiet = ({ status }: Cell): boolean => ['todo', 'done', 'skipped'].includes(status);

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
    let before = '';
    const update = (): void => {
      const cells = steps.flatMap(id => cellsOf(store.value, id));
      const reasons = [
        ...('byPlan' in fold.dataset && cells.length > 0 ? ['plan'] : []),
        ...(steps.includes(page.find(isAwaited) ?? '') ? ['next'] : []),
        ...cells.filter(cell => !isQuiet(cell)).map(({ status }) => status),
      ].join();
      // Only news opens it, so that it stays closed after the reader has closed it.
      if (reasons !== '' && reasons !== before) fold.open = true;
      before = reasons;
    };
    effect(update);
  }
}
