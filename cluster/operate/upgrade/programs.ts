/** The order in which the programs get their new versions. */

import type { Step } from '../../../runner/book/manifest.ts';
import { stepById } from '../../../runner/book/order.ts';
import type { Cell } from '../../../runner/events.ts';
import { keyOf } from '../../../runner/run/cells/subjects.ts';
import { STEPS } from '../../known-steps.ts';
import { preconditions } from '../procedure/preconditions.ts';
import { type DoneKeys, type Operator, stepsOf, unsaved } from '../procedure/run.ts';
import {
  action,
  cellStage,
  inOrder,
  orElse,
  procedureStage,
  type Stage,
  titled,
} from '../procedure/stages.ts';
import { type Change, minorsUp } from './versions.ts';

export interface Upgrade {
  changes: Change[];
  /** In the book's order. */
  work: Cell[];
  /** The way back tests nothing first, because a fault may be the reason for it. */
  back: boolean;
}

const minorsOfKubernetes = ({ changes }: Upgrade): number[] =>
  changes.filter(({ component }) => component === 'kubernetes').map(minorsUp);

export const drains = (upgrade: Upgrade): boolean => minorsOfKubernetes(upgrade).some(minors => minors !== 0);

/** Noted with the first change. From then on, the upgrade itself may be why the cluster fails a test. */
const CHANGED = 'changed';

function notingChanges(operator: Operator, progress: DoneKeys): Operator {
  const run: Operator['run'] = async (selection, mode) => {
    const round = await operator.run(selection, mode);
    const hasRun = round.results.some(({ outcome }) => outcome !== 'refused' && outcome !== 'proven');
    if (mode !== 'check' && hasRun && !progress.has(CHANGED)) progress.add(CHANGED);
    return round;
  };
  return { ...operator, run };
}

/** `beforeChange` is called when all tests have passed, before the first machine changes. */
export function upgradePrograms(
  operator: Operator,
  progress: DoneKeys,
  upgrade: Upgrade,
  beforeChange: () => void,
): Stage {
  const { steps } = operator.runner.manifest();
  const position = (id: string) => steps.findIndex(step => step.id === id);
  const firstOnMachine = steps.findIndex(({ on }) => on !== 'workstation');
  const preparations = upgrade.work.filter(({ step }) => position(step) < firstOnMachine);
  const work = upgrade.work.slice(preparations.length);
  const changing = notingChanges(operator, progress);
  const hasChanged = progress.has(CHANGED) || work.some(({ status }) => ['running', 'lost'].includes(status));
  const tests = (...ids: string[]) => preconditions(operator, ids, progress, { hasChanged });
  const { first, rest } = minorsOfKubernetes(upgrade).some(minors => minors < 0)
    ? downFirst(changing, progress, upgrade, work)
    : { first: [], rest: work };
  const stage = titled.bind(undefined, operator);
  return inOrder(
    stage('Prepare the workstation', cellStage(operator, preparations)),
    upgrade.back
      ? stage('Find the previous binaries', tests(STEPS.upgrade.software))
      : stage(
          'Test the cluster, and save etcd',
          tests(STEPS.upgrade.software, STEPS.upgrade.healthy, STEPS.upgrade.apis, STEPS.upgrade.snapshot),
        ),
    action(beforeChange),
    stage('Roll back the nodes and the controllers', ...first),
    stage(
      'Install the components, one machine at a time',
      withPrecautions(changing, progress, upgrade, rest),
    ),
    // An earlier attempt may have left a node drained whose kubelet has nothing to do now.
    stage('Uncordon all nodes', procedureStage(operator, [STEPS.upgrade.uncordon], unsaved())),
    ...(upgrade.back
      ? []
      : [stage('Renew the certificates', procedureStage(changing, stepsOf(operator, 'renew'), progress))]),
  );
}

/** No program may be newer than the API servers. Each of the two steps brings its chapter up to there. */
function downFirst(operator: Operator, progress: DoneKeys, upgrade: Upgrade, work: Cell[]) {
  const manifest = operator.runner.manifest();
  const listed = STEPS.upgrade.rollBackFirst.map(id => stepById(manifest, id));
  const upTo = (last: Step) =>
    work.filter(cell => {
      const step = stepById(manifest, cell.step);
      const isAbove = manifest.steps.indexOf(step) <= manifest.steps.indexOf(last);
      return step.chapter === last.chapter && isAbove && cell.status !== 'done';
    });
  const early = listed.map(upTo);
  return {
    first: [
      ...early.map(cells => withPrecautions(operator, progress, upgrade, cells)),
      procedureStage(operator, [STEPS.upgrade.rollBackManagers], progress),
    ],
    rest: work.filter(cell => !early.flat().includes(cell)),
  };
}

/** The cells in order. Some restarts need something before or after them, for one machine at a time. */
function withPrecautions(operator: Operator, progress: DoneKeys, upgrade: Upgrade, cells: Cell[]): Stage {
  const procedure = (id: string, { subject }: Cell) => procedureStage(operator, [id], unsaved(), [subject]);
  const onEmptyNode = (cell: Cell): Stage => {
    const isDone = cell.status === 'done' && (upgrade.back || progress.has(keyOf(cell)));
    const drain = orElse(procedure(STEPS.upgrade.drain, cell), procedure(STEPS.upgrade.uncordon, cell));
    const noted = action(() => progress.add(keyOf(cell)));
    return inOrder(
      ...(isDone ? [] : [drain]),
      cellStage(operator, [cell]),
      noted,
      procedure(STEPS.upgrade.uncordon, cell),
    );
  };
  const withoutAddress = (cell: Cell): Stage =>
    inOrder(
      ...(cell.status === 'done' ? [] : [procedure(STEPS.upgrade.moveVirtualIp, cell)]),
      cellStage(operator, [cell]),
    );
  const precautionFor = ({ id, restarts = [], undoes }: Step) => {
    if (id === STEPS.upgrade.kubelet) return drains(upgrade) ? onEmptyNode : undefined;
    // On the way back, the engine must choose the order, because it takes an unwell machine first.
    const pausesApi = restarts.some(service => ['etcd', 'kube-apiserver'].includes(service));
    if (pausesApi && !upgrade.back) return withoutAddress;
    // In one series with the others, a migration would run at its place in the book, which is the end.
    return undoes && ((cell: Cell) => cellStage(operator, [cell]));
  };
  const isBroken = ({ status }: Cell) => Number(!['done', 'stale'].includes(status));
  const stages: Stage[] = [];
  const plain: Cell[] = [];
  for (const [id, its] of Map.groupBy(cells, ({ step }) => step)) {
    const precaution = precautionFor(stepById(operator.runner.manifest(), id));
    if (!precaution) plain.push(...its);
    else {
      const turns = its.toSorted((one, other) => isBroken(other) - isBroken(one)).map(precaution);
      stages.push(cellStage(operator, plain.splice(0)), ...turns);
    }
  }
  return inOrder(...stages, cellStage(operator, plain));
}
