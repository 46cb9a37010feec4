/** The Plan page's side here: what the form's edits would make of the file, and writing it. */
import { existsSync } from 'node:fs';
import { parse } from 'yaml';
import { KfsError } from '../../base/errors.ts';
import { MAX_ALIASES } from '../../base/yaml-source.ts';
import { Refused } from '../../runner/server/refused.ts';
import { PLAN_FORMAT } from '../migrations/plan.ts';
import { createPlan, editPlan, planDigest, savePlan } from '../plan/edit.ts';
import { parseFinishablePlan } from '../plan/finishable.ts';
import type { ClusterRunner } from '../plan/for-runner.ts';
import type { PlanIssue } from '../plan/issue.ts';
import { readPlanText } from '../plan/load.ts';
import { nextMachines } from '../plan/next-machines.ts';
import type { Plan } from '../plan/plan.ts';
import { machineFromReport, parseReport } from '../plan/report.ts';
import { planJsonSchema } from '../plan/schema.ts';
import type { PlanEdit, PlanProblem, PlanValue, PlanView } from './messages.ts';
import { placeEdits } from './place-edits.ts';

/** What the form begins with: one machine, in a network as most routers make it. */
const PROPOSAL = `# The plan: one file that describes your cluster. Every field is explained on the Plan page.
format: ${PLAN_FORMAT}
name: home
domain: kfs.home.arpa

network:
  subnet: 192.168.1.0/24
  router: 192.168.1.1
  workstation: 192.168.1.10

api:
  address: 192.168.1.254

machines:
  - name: n1
    mac: 52:54:00:00:00:21
    address: 192.168.1.21
    roles: [etcd, control, storage, node]
    disk: /dev/sda
    data: [/dev/sdb]
`;

export class PlanService {
  #runner: ClusterRunner;
  #file: string;

  constructor(runner: ClusterRunner, file: string) {
    this.#runner = runner;
    this.#file = file;
  }

  /** Writes nothing. */
  view(edits: PlanEdit[]): PlanView {
    const exists = existsSync(this.#file);
    const before = exists ? readPlanText(this.#file) : PROPOSAL;
    const saved = fieldsOf(before);
    const { placed, items, gone } = placeEdits(saved, edits);
    const { text, plan } = editPlan(before, placed, this.#file);
    const { issues } = parseFinishablePlan(text, this.#file);
    return {
      ...{ file: this.#file, exists, text, digest: exists ? planDigest(before) : '' },
      ...{ saved, items, gone, fields: fieldsOf(text) },
      schema: planJsonSchema(),
      problems: issues.map(problemOf),
      joining: plan ? [1, 2].flatMap(count => joiningTo(plan, count)) : [],
      stale: this.#staleUnder(plan),
    };
  }

  /** Null removes a field: what was allowed for the former disk must not hold for this one. */
  report(text: string, erase: string): { fields: Record<string, PlanValue | null>; notes: string[] } {
    const { notes = [], ...fields } = machineFromReport(parseReport(text), erase);
    return { fields: { contents: null, ...fields }, notes };
  }

  save(edits: PlanEdit[], digest: string): PlanView {
    const { text, problems, gone, digest: now } = this.view(edits);
    if (digest !== now) {
      const next = 'Look at the other change first.';
      throw new Refused('plan-changed', `${this.#file} has changed since you opened it.`, next);
    }
    if (gone.length > 0) throw new Refused('plan-changed', `The plan no longer has ${gone.join(', ')}.`);
    if (problems.length > 0) throw new Refused('plan-invalid', problems[0]!.message, problems[0]!.next);
    if (digest === '') createPlan(this.#file, text, 0o600);
    else savePlan(this.#file, text, digest);
    return this.view([]);
  }

  #staleUnder(plan: Plan | undefined): { step: string; subject: string }[] {
    if (!plan) return [];
    return this.#runner.staleUnder(plan).map(({ step, subject }) => ({ step, subject }));
  }
}

/** Wrapped once more, or not at all where the plan has no room for them. */
function joiningTo(plan: Plan, count: number): PlanValue[][] {
  try {
    const machines = nextMachines(
      plan,
      Array.from({ length: count }, () => ({ mac: '' })),
    );
    return [machines.map(machine => ({ ...machine }) as PlanValue)];
  } catch (error) {
    if (error instanceof KfsError) return [];
    throw error;
  }
}

const problemOf = ({ path, place, what, next }: PlanIssue): PlanProblem => ({
  ...{ path, line: place.line, column: place.column, message: what, next },
});

/** Leniently: the form shows what can be read of a broken file. */
function fieldsOf(text: string): PlanView['fields'] {
  try {
    const data: unknown = parse(text, { merge: true, maxAliasCount: MAX_ALIASES });
    return data && typeof data === 'object' && !Array.isArray(data) ? (data as PlanView['fields']) : {};
  } catch {
    return {};
  }
}
