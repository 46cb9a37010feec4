/** All that a page knows of the runner, as one value, and how a message changes it. Pure. */
import type { ClusterState, ServerMessage } from '../../cluster/services/messages.ts';
import { expand } from '../../runner/protocol/brief-cells.ts';
import type { BookInfo, CellView, RunnerState, StepInfo } from '../../runner/protocol/messages.ts';

/** `on`: the welcome has come. `waiting`: it was lost, or is not there yet; tried again. The rest is final. */
export type LinkState = 'connecting' | 'on' | 'waiting' | 'token-wrong' | 'outdated' | 'no-runner';

export interface State extends Omit<RunnerState, 'book' | 'cells'>, ClusterState {
  link: LinkState;
  /** The digest of the book that this page was built from. */
  shown: string;
  book: BookInfo | null;
  steps: ReadonlyMap<string, StepInfo>;
  /** By step, in the plan's order. */
  cells: ReadonlyMap<string, CellView[]>;
}

export const firstState = (shown: string): State => ({
  ...{ link: 'connecting', shown, server: '', book: null, steps: new Map(), cells: new Map() },
  ...{ plan: null, planProblem: null, route: null, series: null, shells: [], lab: null, site: null },
});

export function reduce(state: State, message: ServerMessage): State {
  switch (message.type) {
    case 'welcome':
    case 'book': {
      const steps = new Map(message.book.steps.map(step => [step.id, step]));
      return {
        ...state,
        ...message,
        link: 'on',
        steps,
        cells: Map.groupBy(expand(message.cells), ({ step }) => step),
      };
    }
    case 'cells':
      return withCells(state, message.cells);
    case 'event':
      return message.cell ? withCells(state, [message.cell]) : state;
    case 'series':
    case 'shells':
    case 'lab':
    case 'site':
      return { ...state, ...message };
    default:
      return state;
  }
}

function withCells(state: State, changed: CellView[]): State {
  const cells = new Map(state.cells);
  for (const cell of changed)
    cells.set(cell.step, cells.get(cell.step)?.map(old => (old.subject === cell.subject ? cell : old)) ?? []);
  return { ...state, cells };
}

const NONE: CellView[] = [];
export const cellsOf = (state: State, step: string): CellView[] => state.cells.get(step) ?? NONE;
export const allCells = (state: State): CellView[] => [...state.cells.values()].flat();

/** The workstation, then the machines of the plan. */
export const subjectsOf = ({ plan }: State): string[] => [
  'workstation',
  ...(plan?.machines.map(({ name }) => name) ?? []),
];

/** Without a plan that was once good, the workstation's steps can still run, and write one. */
export const isPlanBroken = ({ plan, planProblem }: State): boolean => plan !== null && planProblem !== null;
export const isPageOld = ({ book, shown }: State): boolean => book !== null && book.digest !== shown;
export const canRunSeries = (state: State): boolean =>
  state.link === 'on' && !isPageOld(state) && !isPlanBroken(state);

export const stepHref = (state: State, step: string): string =>
  `/${state.steps.get(step)?.page}/#step-${step}`;
