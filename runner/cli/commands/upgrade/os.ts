/** `kfs upgrade --os`, also with `--back`. */
import { KfsError } from '../../../../base/errors.ts';
import { compileBook } from '../../../book/compile.ts';
import { ProcedureProgress } from '../../../cluster/procedure/progress.ts';
import { partOf } from '../../../cluster/procedure/run.ts';
import { action, cellStage, inOrder, procedureStage, titled } from '../../../cluster/procedure/stages.ts';
import { imageToLeave, isDue, upgradeOs } from '../../../cluster/upgrade/os.ts';
import {
  assertDecided,
  assertFits,
  type Image,
  lookAtRoot,
  type PackageChange,
  packageChanges,
  type Root,
  readImage,
} from '../../../cluster/upgrade/roots.ts';
import { readLastImage, readLastUpgrade, writeLastImage } from '../../../cluster/upgrade/way-back.ts';
import { copiesOf, workOf } from '../../../cluster/upgrade/work.ts';
import { machineNamed } from '../../../machine/named.ts';
import { loadPlan } from '../../../plan/load.ts';
import type { Plan } from '../../../plan/plan.ts';
import { withCells } from '../../../run/cells/read-cells.ts';
import type { Globals } from '../../context.ts';
import { assertFinished, operate, printLine } from '../../procedure.ts';
import { announce, type UpgradeFlags } from './show.ts';

export async function os(context: Globals, flags: UpgradeFlags): Promise<void> {
  const { paths } = context;
  const { back = false } = flags;
  const plan = loadPlan(paths.plan);
  const { copies, stale } = withCells(
    { manifest: await compileBook(context.book), plan, paths },
    (cells, book) => ({
      copies: copiesOf(book, cells),
      stale: workOf(book, cells, []),
    }),
  );
  if (!back && (stale.length > 0 || readLastUpgrade(paths)?.finished === false))
    throw new KfsError('refused', "the programs aren't up to date, and they go first", {
      next: 'kfs upgrade',
    });
  const mirror = readImage(paths.mirror);
  const look = async (name: string) => {
    const machine = machineNamed(name, paths);
    const root = await lookAtRoot(machine).finally(() => machine.close());
    assertDecided(root);
    return root;
  };
  const roots = await Promise.all(chosen(plan, flags.on).map(look));
  const image = back ? imageToLeave(roots, mirror, readLastImage(paths)) : mirror;
  const kept = () => back || writeLastImage(paths, image.digest);
  const due = roots.filter(root => isDue(root, { image, back }));
  for (const root of due) assertFits(root, image);
  const progress = new ProcedureProgress(paths, 'upgrade-os');
  const result = { procedure: 'upgrade-os', done: true, machines: due.map(({ machine }) => machine) };
  if (due.length === 0 && progress.about === undefined)
    return printLine(context, result, back ? NO_WAY_BACK : UP_TO_DATE);
  progress.begin(`${back} ${image.digest}`);
  await operate(context, flags, async operator => {
    const renewal = procedureStage(operator, partOf(progress, 'renew'));
    const closing = [titled(operator, 'Renew the certificates', cellStage(operator, copies), renewal)];
    const stage = inOrder(
      action(() => progress.add()),
      upgradeOs(operator, { image, roots, back, look, kept }),
      ...(back || flags.on ? [] : closing),
    );
    const machines = due.map(root => ({
      machine: root.machine,
      packages: back ? [] : packageChanges(root, image),
    }));
    announce(context, flags, { machines }, inWords(plan, due, back ? undefined : image), stage);
    if (flags.dryRun) return;
    assertFinished(await stage.run(), back ? 'the way back' : 'the upgrade');
    progress.finish();
    printLine(
      context,
      result,
      back ? 'the old roots run again' : 'the new image runs. To go back: kfs upgrade --os --back',
    );
  });
}

const UP_TO_DATE = "the mirror's image runs already. For a newer one: kfs image build --fresh";
const NO_WAY_BACK = "no machine was upgraded to the mirror's image, so none goes back";

function chosen({ machines }: Plan, on: string[] | undefined): string[] {
  const names = machines.map(({ name }) => name);
  const unknown = on?.find(name => !names.includes(name));
  if (unknown === undefined) return names.filter(name => on?.includes(name) ?? true);
  throw new KfsError('usage', `the plan has no machine ${unknown}`, {
    next: `use one of these: ${names.join(', ')}`,
  });
}

const packageInWords = ({ name, from, to }: PackageChange): string =>
  from && to ? `  ${name} ${from} → ${to}` : `  ${name} ${to ? `${to} is new` : 'is removed'}`;

/** Without an image, it's the way back. */
function inWords(plan: Plan, due: Root[], image: Image | undefined): string[] {
  const changesOf = (root: Root) => {
    if (!image) return 'the root from before';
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
      ? 'One machine after the other is drained and restarts: each pod moves, and loses its emptyDir volumes.'
      : 'The only machine restarts, so everything is away for some minutes.',
  ];
}
