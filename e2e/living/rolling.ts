/** Slow: the work of a year on three machines that keep their data. */
import { setTimeout as sleep } from 'node:timers/promises';
import { loadPlan } from '../../runner/plan/load.ts';
import { powerOn } from '../book/as-root.ts';
import { inBookLab } from '../book/book-lab.ts';
import { oneTest } from '../book/book-run.ts';
import { whileWriting } from '../book/growing.ts';
import type { Suite } from '../harness/suite.ts';
import { restoreEverything, takeBackup } from './restored.ts';
import { type Household, lacking, type Trials, tryInOrder } from './trials.ts';

/** Longer than a kubelet's longest pause before it starts a container again. */
const PATIENCE_MS = 8 * 60_000;

export const TRIALS: Trials = {
  'one machine takes a backup': takeBackup,
  // This is the quickest way to three machines, because it leaves the drills out.
  'three machines come from that backup': restoreEverything,
  'the certificates are renewed while the API takes writes': renew,
  'a new disk takes the place of a dead one': replaceDisk,
  'all machines shut down with busy volumes, and come back': shutDown,
  'the cluster comes back 400 days later, with expired certificates': renewExpired,
};

export const rollingSuite: Suite = {
  name: 'rolling',
  scope: 'full',
  minutes: 75,
  about: 'three machines renew their certificates, also expired ones, replace a disk, and shut down',
  run: inBookLab('rolling', (lab, context) => tryInOrder(TRIALS, lab, context)),
};

async function renew(household: Household): Promise<string[]> {
  const tell = (text: string) => void process.stdout.write(text);
  const { failed } = await whileWriting(household.lab.state, tell, async () => {
    await household.steps('renew');
    return oneTest(true);
  });
  return [...(failed > 0 ? ['the API has lost a write'] : []), ...(await household.changes())];
}

async function replaceDisk(household: Household): Promise<string[]> {
  await household.steps('run', 'disk-dies');
  await household.steps('replace', 'disk', 'n3', '--destroy', 'n3');
  return whenWell(household);
}

async function shutDown(household: Household): Promise<string[]> {
  await household.steps('run', 'shutdown-busy');
  await household.steps('shutdown');
  const told = await household.steps('run', 'shutdown-back', '--verbose');
  return [...lacking(told, /n3 was off after/), ...(await whenWell(household))];
}

async function renewExpired(household: Household): Promise<string[]> {
  const { lab, paths } = household.lab;
  const names = loadPlan(paths.plan).machines.map(({ name }) => name);
  await household.kfs('shutdown');
  for (const name of names) await lab.waitForOff(name, PATIENCE_MS);
  await household.kfs('lab', 'down');
  await household.kfs('lab', 'up', '--later', '400');
  await Promise.all(names.map(name => powerOn(lab, paths.sshConfig, name)));
  const refused = await household.lab.root('kfs-etcdctl endpoint health 2>&1 || true');
  await household.steps('renew');
  await household.kfs('backup', 'now');
  return [...lacking(refused, /unhealthy cluster/), ...(await whenWell(household))];
}

/** What is wrong, once nothing is or the time is over. */
async function whenWell(household: Household): Promise<string[]> {
  for (const end = Date.now() + PATIENCE_MS; ; await sleep(15_000)) {
    const wrong = await household
      .kfs('health')
      .then(() => household.changes())
      .catch((error: Error) => [error.message]);
    if (wrong.length === 0 || Date.now() > end) return wrong;
  }
}
