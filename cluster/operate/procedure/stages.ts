/** An upgrade or a restore as a list of stages, so that a dry run shows exactly what a real one does. */

import type { CellRef } from '../../../runner/run/cells/subjects.ts';
import type { Obstacle } from '../../../runner/run/series/rounds.ts';
import { obstacleIn } from '../../../runner/run/series/rounds.ts';
import { cellsLeft, type DoneKeys, type Operator, runProcedure, runSteps } from './run.ts';

export interface StagedCell extends CellRef {
  /** The title of its stage. */
  stage?: string;
}

export interface Stage {
  cells(): StagedCell[];
  /** Resolves with undefined when the stage is done. */
  run(): Promise<Obstacle | undefined>;
}

export const procedureStage = (
  operator: Operator,
  steps: string[],
  progress: DoneKeys,
  only?: string[],
): Stage => ({
  cells: () => cellsLeft(operator, steps, progress, only),
  run: () => runProcedure(operator, steps, progress, only),
});

/** A cell whose check passes is left as it is. */
export function cellStage(operator: Operator, all: CellRef[]): Stage {
  const cells = all.map(({ step, subject }) => ({ step, subject }));
  return {
    cells: () => cells,
    run: async () =>
      cells.length === 0 ? undefined : obstacleIn(await runSteps(operator, { what: [], cells }, 'run')),
  };
}

/** The dry run lists the cells below this title, and the real run announces it. */
export function titled(operator: Operator, title: string, ...stages: Stage[]): Stage {
  const stage = inOrder(...stages);
  return {
    cells: () => stage.cells().map(cell => ({ ...cell, stage: title })),
    run: () => {
      if (stage.cells().length > 0) operator.announce?.(title);
      return stage.run();
    },
  };
}

/** Does something that isn't a step. */
export const action = (act: () => void | Promise<void>): Stage => ({
  cells: () => [],
  run: async () => void (await act()),
});

/** Up to the first obstacle. */
export const inOrder = (...stages: Stage[]): Stage => ({
  cells: () => stages.flatMap(stage => stage.cells()),
  run: async () => {
    for (const stage of stages) {
      const obstacle = await stage.run();
      if (obstacle) return obstacle;
    }
    return undefined;
  },
});

/** `mend` runs only after `stage` has failed, and doesn't make up for that. */
export const orElse = (stage: Stage, mend: Stage): Stage => ({
  cells: stage.cells,
  run: async () => {
    const obstacle = await stage.run();
    if (obstacle && obstacle.kind !== 'stopped') await mend.run();
    return obstacle;
  },
});
