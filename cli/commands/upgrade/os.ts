/** `kfs upgrade --os`, also with `--back`. */

import { decideOs } from '../../../cluster/operate/upgrade/decide.ts';
import {
  type Image,
  type PackageChange,
  packageChanges,
  type Root,
} from '../../../cluster/operate/upgrade/roots.ts';
import type { Plan } from '../../../cluster/plan/plan.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import type { Globals } from '../../context.ts';
import { assertFinished, operate } from '../../procedure.ts';
import { printResult } from '../../terminal/result.ts';
import { announce, type UpgradeFlags } from './show.ts';

export async function os(context: Globals, flags: UpgradeFlags): Promise<void> {
  const { back = false } = flags;
  const decision = await decideOs(context.paths, await compileBook(context.book), back, flags.on);
  const result = {
    procedure: 'upgrade-os',
    done: true,
    machines: decision?.due.map(({ machine }) => machine) ?? [],
  };
  if (!decision) return printResult(context, result, back ? NO_WAY_BACK : UP_TO_DATE);
  const { plan, due, image } = decision;
  await operate(context, flags, async operator => {
    const stage = decision.stage(operator);
    const machines = due.map(root => ({
      machine: root.machine,
      packages: back ? [] : packageChanges(root, image),
    }));
    announce(context, flags, { machines }, inWords(plan, due, back ? undefined : image), stage);
    if (flags.dryRun) return;
    assertFinished(await stage.run(), back ? 'the rollback' : 'the upgrade');
    printResult(context, result, back ? ROLLED_BACK : UPGRADED);
  });
}

const UPGRADED = 'the new image is running. To roll back: kfs upgrade --os --back';
const ROLLED_BACK = 'the machines run their previous roots again';
const UP_TO_DATE = "the machines already run the mirror's image. For a newer one: kfs image build --fresh";
const NO_WAY_BACK = "no machine was upgraded to the mirror's image, so there is nothing to roll back";

const packageInWords = ({ name, from, to }: PackageChange): string =>
  from && to ? `  ${name} ${from} → ${to}` : `  ${name} ${to ? `${to} is new` : 'is removed'}`;

/** Without an image, it's the way back. */
function inWords(plan: Plan, due: Root[], image: Image | undefined): string[] {
  const changesOf = (root: Root) => {
    if (!image) return 'the previous root';
    const changes = packageChanges(root, image).map(packageInWords);
    return changes.length > 0
      ? `the new image\n${changes.join('\n')}`
      : "the mirror's image, with the same packages";
  };
  return [
    ...[...Map.groupBy(due, changesOf)].map(
      ([changes, roots]) => `For ${roots.map(({ machine }) => machine).join(', ')}: ${changes}`,
    ),
    plan.machines.length > 1
      ? 'The machines are drained and rebooted one at a time: each pod moves, and loses its emptyDir volumes.'
      : 'The only machine reboots, so everything is down for a few minutes.',
  ];
}
