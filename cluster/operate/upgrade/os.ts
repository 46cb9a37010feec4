/** The order in which the machines try a new operating system. */

import { stepById } from '../../../runner/book/order.ts';
import type { CellRef } from '../../../runner/run/cells/subjects.ts';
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
import type { Image, Root } from './roots.ts';

export interface OsUpgrade {
  image: Image;
  roots: Root[];
  back: boolean;
  look(machine: string): Promise<Root>;
  /** A machine has passed its trial. */
  kept?(): void;
  /** The cells that keep copies of the mirror. With them, the upgrade ends with a renewal. */
  copies?: CellRef[] | undefined;
}

/** The machines tell how far an interrupted upgrade has come. A note here could be wrong, because they decide alone. */
export const isDue = (root: Root, { image, back }: Pick<OsUpgrade, 'image' | 'back'>): boolean =>
  (root.digest === image.digest) === back;

/** The mirror may have got another image since the upgrade. `last` is the digest that a machine has last kept. */
export function imageToLeave(roots: Root[], mirror: Image, last: string | undefined): Image {
  const running = (wanted?: string) => roots.find(({ digest }) => digest === wanted);
  return running(mirror.digest) ? mirror : (running(last) ?? mirror);
}

export function upgradeOs(operator: Operator, progress: DoneKeys, upgrade: OsUpgrade): Stage {
  const procedure = (steps: string[], machine: string) =>
    procedureStage(operator, steps, unsaved(), [machine]);
  const turn = (root: Root): Stage => {
    const { machine } = root;
    const uncordon = () => procedure([STEPS.upgrade.uncordon], machine);
    if (!isDue(root, upgrade)) return titled(operator, `Uncordon ${machine}`, uncordon());
    const trial = inOrder(
      needsOfPrograms(operator, machine),
      procedure(STEPS.os.scripts, machine),
      ...(upgrade.back
        ? []
        : [preconditions(operator, [STEPS.upgrade.healthy], unsaved(), { hasChanged: false })]),
      orElse(
        procedure(
          [upgrade.back ? STEPS.os.rollBack : STEPS.os.write, STEPS.upgrade.drain, STEPS.os.boot],
          machine,
        ),
        uncordon(),
      ),
      action(() => upgrade.kept?.()),
    );
    // A trial that an interrupted command began may have ended since the first look.
    const run = async () => (isDue(await upgrade.look(machine), upgrade) ? trial.run() : undefined);
    const title = `Boot ${machine} with ${upgrade.back ? 'its old root' : 'the new image'}`;
    return titled(operator, title, { cells: trial.cells, run }, uncordon());
  };
  const isLeft = (root: Root) => Number(isDue(root, upgrade));
  const renewal = procedureStage(operator, stepsOf(operator, 'renew'), progress);
  return inOrder(
    action(() => progress.add()),
    ...upgrade.roots.toSorted((one, other) => isLeft(one) - isLeft(other)).map(turn),
    ...(upgrade.copies
      ? [titled(operator, 'Renew the certificates', cellStage(operator, upgrade.copies), renewal)]
      : []),
  );
}

/** The reader may not have come as far as these steps. */
function needsOfPrograms(operator: Operator, subject: string): Stage {
  const needs = STEPS.os.scripts.flatMap(id => stepById(operator.runner.manifest(), id).needs);
  return cellStage(
    operator,
    needs.map(step => ({ step, subject })),
  );
}
