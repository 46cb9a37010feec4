/** For the commands that work with any book: plugs a runbook's hosts or the cluster into the engine. */
import { openRunner } from '../cluster/operate/open.ts';
import { CLUSTER_RULES, type ClusterRunner } from '../cluster/plan/for-runner.ts';
import { attachIfServed, openEngine } from '../runner/control/open.ts';
import type { PlanRules } from '../runner/plan-rules.ts';
import type { Runner } from '../runner/run/runner.ts';
import { runbookRules } from '../runner/runbook.ts';
import type { Globals } from './context.ts';

export const rulesOf = ({ book, isRunbook }: Globals): PlanRules =>
  isRunbook ? runbookRules(book) : CLUSTER_RULES;

export const openBook = (at: Globals): Promise<Runner> =>
  at.isRunbook ? openEngine(at, rulesOf(at)) : openRunner(at);

export const openOrAttach = async (at: Globals): Promise<Runner> =>
  (await attachIfServed(at, rulesOf(at))) ?? openBook(at);

export const isOfCluster = (runner: Runner): runner is ClusterRunner => runner.rules === CLUSTER_RULES;
