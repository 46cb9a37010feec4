/** Opens a folded step when it applies to the reader's plan, runs, or needs attention. */
import type { Cell } from '../../runner/protocol/messages.ts';
import { store } from './store.ts';

const isQuiet = ({ status }: Cell): boolean => ['todo', 'done', 'skipped'].includes(status);

export function watchFolds(): void {
  for (const fold of document.querySelectorAll<HTMLDetailsElement>('.kfs-folded')) {
    const steps = [...fold.querySelectorAll<HTMLElement>('kfs-step')].map(step => step.dataset.step ?? '');
    let before = '';
    const update = (): void => {
      const cells = steps.flatMap(id => store.cellsOf(id));
      const reasons = [
        ...('byPlan' in fold.dataset && cells.length > 0 ? ['plan'] : []),
        ...cells.filter(cell => !isQuiet(cell)).map(({ status }) => status),
      ].join();
      // Only news opens it, so that it stays closed after the reader has closed it.
      if (reasons !== '' && reasons !== before) fold.open = true;
      before = reasons;
    };
    store.on('book', update);
    store.on('cells', update);
  }
}
