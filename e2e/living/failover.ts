/** Slow: a cluster with all optional chapters grows from one machine to three, and loses its most important one. */
import { mappings } from '../../lab/probe.ts';
import { compileBook } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { UP } from '../book/book-lab.ts';
import { unexplained } from '../book/explained.ts';
import { optionalSteps } from '../book/shortest-way.ts';
import type { Suite } from '../harness/suite.ts';
import { planOptionalChapters, slowAlertsDown } from './optional.ts';
import { deployApp, gather, outlivesItsMachine, pushImage, settles } from './outage.ts';
import { type TestCluster, type Trials, tryInOrder } from './trials.ts';

const TRIALS: Trials = {
  'one machine runs the examples': build,
  'it gets all optional chapters': addChapters,
  'every file, port, and unit has a reason': unexplained,
  'the registry takes an image of our own': pushImage,
  'the alerts slow down, which leaves the processors some room': slowAlertsDown,
  'two machines join over the network': cluster => cluster.grow('2'),
  'their alerts slow down, too': slowAlertsDown,
  'the three are healthy, and have lost nothing': isWhole,
  'the examples stop, for the same reason': stopExamples,
  'kfs app add and a push deploy an application with a volume and a database': deployApp,
  'the application, the operator, and the CSI sidecars move to the machine of the primary': gather,
  'that machine loses its power, and no acknowledged write is lost': outlivesItsMachine,
  'the cluster takes a backup, and has lost nothing': backUp,
};

export const failoverSuite: Suite = {
  name: 'failover',
  scope: 'full',
  minutes: 150,
  about:
    'two machines join a cluster with all optional chapters, and a power cut loses no acknowledged write',
  run: tryInOrder('failover', () => TRIALS),
};

async function build(cluster: TestCluster): Promise<void> {
  // Otherwise the processors run out, and only after an hour and a half.
  const { ok, what, why, next } = mappings();
  if (!ok) throw new Error(`${what} is ${why}${next ? `. Run: ${next}` : ''}`);
  await cluster.kfs(...UP, '--memory=4096', '--data=24');
  await cluster.build('proof-shop-open');
  await cluster.fill();
}

async function addChapters(cluster: TestCluster): Promise<string[]> {
  await planOptionalChapters(cluster);
  await cluster.steps('run', ...optionalSteps(await compileBook(CHECKOUT)), '--no-save');
  return cluster.whenWell('health');
}

async function isWhole(cluster: TestCluster): Promise<string[]> {
  await settles(cluster);
  return cluster.changes();
}

/** `writer` and `ledger` stay, because they have the data that must outlive the power cut. */
async function stopExamples(cluster: TestCluster): Promise<void> {
  const others = '--field-selector=metadata.name!=writer';
  const names = await cluster.kubectl('get', 'deployments', '--namespace=book', others, '--output=name');
  await cluster.kubectl('scale', ...names.trim().split('\n'), '--namespace=book', '--replicas=0');
}

async function backUp(cluster: TestCluster): Promise<string[]> {
  await cluster.kfs('backup', 'now');
  return cluster.whenWell('health');
}
