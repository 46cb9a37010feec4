/** Runs procedures in a simulation. */

import { keyOf } from '../../../../runner/run/cells/subjects.ts';
import type { Simulation } from '../../../testing/simulation.ts';
import type { Operator } from '../run.ts';

/** `asked` has each cell that was run, also a proven one. The step `failing` fails if it's named. */
export function operatorOf(cluster: Simulation) {
  const operator: Operator & { asked: string[]; failing?: string | undefined } = {
    asked: [],
    runner: {
      manifest: () => cluster.core.book.manifest,
      cells: () => cluster.core.cells().all(),
      cell: (step, subject) => cluster.core.cells().cell({ step, subject }),
    },
    run: async selection => {
      const [cell] = selection.cells ?? [];
      if (cell && selection.what[0] === cell.step && cell.step === operator.failing)
        return {
          results: [{ ...cell, run: '', outcome: 'failed', reason: '', durationMs: 0 }],
          stopped: false,
        };
      const results = await cluster.run(selection, true);
      operator.asked.push(...results.map(keyOf));
      return { results, stopped: false };
    },
  };
  return operator;
}
