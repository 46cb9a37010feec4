/**
 * The book on a machine of the lab, then once more. A chapter for which nothing has changed since an earlier run is
 * restored and not run; the one in which the machine restarts and loses its power is run each time, so that steps are
 * run by the program as it is now. What was run is run once more, and must change nothing. With `--full` the whole is run,
 * from an empty disk.
 */
import { join } from 'node:path';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { SYSTEM_DISK } from '../../cluster/plan/plan.ts';
import { compileBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { NFS } from '../harness/packages.ts';
import type { Suite, SuiteContext } from '../harness/suite.ts';
import { searchSecrets, watchMachine } from '../secrets/after-run.ts';
import { type BookLab, UP } from './book-lab.ts';
import { countControls } from './cis.ts';
import { plantedIsFound, unexplained } from './explained.ts';
import { inLab } from './in-lab.ts';
import { firstRun } from './junit.ts';
import { measuredIn } from './measured.ts';
import { countStrayPackets, podsMountNas, strayPackets } from './outside.ts';
import { STOPPED_SERVICES, TRACES } from './trace.ts';
import { goOn } from './trial.ts';

/** The chapter in which everything is built, which takes most of an hour where nothing is cached. */
const BUILDS = 'one-machine/prerequisites';

/** Steps after which all that was done must hold, if all is asked for: the machine has restarted, the power was cut. */
const DISTURBED = ['proof-numbers-after-reboot', 'proof-numbers-after-cut'];

/** An alternative that a run of the whole does not choose: its program takes nine minutes to build. */
const CONFORMANCE = ['proof-conformance', 'proof-conformance-end'];

export const labBookSuite: Suite = {
  name: 'lab-book',
  scope: 'book',
  minutes: 60,
  needs: NFS,
  about:
    'the book on a lab machine to its end, with --prove, then --twice; what nothing has changed for is restored',
  run: inLab('lab-book', async lab => {
    await lab.succeeds(UP);
    await bookInLab(lab, lab.context);
  }),
};

export const oneMachineSuite: Suite = {
  ...labBookSuite,
  name: 'one-machine',
  scope: 'full',
  minutes: 70,
  about:
    "lab-book on one empty disk, with every check after the reboot and the power cut, Kubernetes' own tests, the CIS benchmark, and the secrets",
  run: inLab('one-machine', async lab => {
    await lab.succeeds(UP);
    // The other suites with one machine give it two disks.
    setInPlan(lab.paths.plan, ['machines', 0, 'data'], [SYSTEM_DISK]);
    await lab.succeeds(UP);
    await bookInLab(lab, { full: true, fresh: true });
  }),
};

type Length = Pick<SuiteContext, 'fresh' | 'full'>;

/** The lab writes the plan, so the run that proves begins below the step that would have written it. */
async function bookInLab(lab: BookLab, { fresh, full }: Length): Promise<void> {
  const manifest = await compileBook(CHECKOUT);
  const built = manifest.chapters.find(({ slug }) => slug === BUILDS)!.steps.at(-1)!;
  await lab.runBook('--to', 'plan');
  await lab.runBook('--from', 'plan-show', '--to', built, '--prove');
  const record = join(lab.context.output, 'record.json');
  const watch = full ? watchMachine(lab.paths) : undefined;
  try {
    const begun = await prove(lab, manifest, { fresh, full }).finally(async () => {
      await lab.succeeds(['record', 'write', record]);
      console.log(`${measuredIn(record)}\nTo show this run in the book: kfs record accept ${record}`);
    });
    const from = begun === undefined ? [] : ['--from', begun];
    await lab.runBook(...from, '--twice', ...(full ? ['--no-save'] : [])).catch(goOn);
    await lab.each({
      'every file, port, and unit has a reason': unexplained,
      'kfs explain finds what is planted': plantedIsFound,
      'pods mount a NAS': podsMountNas,
      'no packet for the cluster has left it': strayPackets,
      ...TRACES,
      ...STOPPED_SERVICES,
    });
    if (!watch) return;
    await countControls(lab).catch(goOn);
    await lab.runBook(...CONFORMANCE, '--force').catch(goOn);
    await searchSecrets(lab, watch, [record]);
  } finally {
    await watch?.end();
  }
}

/**
 * Runs the book below the software with --prove, in several runs. With `fresh` nothing is restored, and between two runs
 * all checks of what was done must hold. Resolves with the first step that was not restored.
 */
async function prove(lab: BookLab, manifest: Manifest, { fresh, full }: Length): Promise<string | undefined> {
  const { steps } = manifest;
  const checkpoints = [...(fresh ? ['--fresh'] : []), ...(full ? ['--no-save'] : [])];
  let from = steps[steps.findLastIndex(({ chapter }) => chapter === BUILDS) + 1]!.id;
  const run = async (...to: string[]) => {
    await countStrayPackets(lab);
    return lab.runBook('--from', from, ...to, '--prove', '--destroy', 'n1', ...checkpoints);
  };
  let reports = '';
  for (const to of full ? DISTURBED : [beforeTheCut(manifest)]) {
    reports += await run('--to', to);
    if (fresh) await lab.succeeds(['check']);
    from = steps[steps.findIndex(({ id }) => id === to) + 1]!.id;
  }
  return firstRun(reports + (await run()));
}

/** The last step before the chapter that is run each time. */
function beforeTheCut({ steps }: Manifest): string {
  const { chapter } = steps.find(({ id }) => id === DISTURBED.at(-1))!;
  return steps[steps.findIndex(step => step.chapter === chapter) - 1]!.id;
}
