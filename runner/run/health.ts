/** The health gate of a turn: which tests tell whether a machine is well, and what they find. */
import { KfsError } from '../../base/errors.ts';
import type { HealthTest, Step } from '../book/manifest.ts';
import { asLooked } from './attempt/look.ts';
import { latest } from './cells/fold.ts';
import { hostOf } from './cells/subjects.ts';
import type { Core } from './core.ts';
import { environmentOf } from './environment.ts';
import { stepsOfTurn, wasProven } from './turns.ts';

const TEST_LIMIT_MS = 60_000;

export interface Problem {
  machine: string;
  /** The services or the step whose test has failed. */
  test: string;
  reason: string;
}

interface Test {
  name: string;
  /** Resolves with why the machine fails, or with undefined if it passes or the test isn't for it. */
  run(machine: string): Promise<string | undefined>;
}

/** Runs each test of the step's turn once on these machines. Nothing is recorded. */
export async function problemsOf(
  core: Core,
  step: Step,
  machines: string[],
  signal?: AbortSignal,
): Promise<Problem[]> {
  const tests = testsOf(core, step, prober(core, signal));
  const found = machines.map(async machine => {
    const problems: Problem[] = [];
    for (const { name, run } of tests) {
      const reason = await run(machine);
      if (reason !== undefined) problems.push({ machine, test: name, reason });
    }
    return problems;
  });
  return (await Promise.all(found)).flat();
}

/** The tests of the services that the turn restarts, and its gates. A turn with neither has the checks of its steps. */
function testsOf(core: Core, step: Step, probe: Probe): Test[] {
  const turn = stepsOfTurn(core, step);
  const declared = [
    ...core.book.manifest.health
      .filter(test => turn.some(one => one.drill || one.reboots || restartsAny(one, test)))
      .map(test => serviceTest(core, step, test, probe)),
    ...turn
      .filter(({ kind }) => kind === 'gate')
      .map(gate => ({ name: gate.id, run: (machine: string) => gateTest(core, gate, machine, probe) })),
  ];
  const last = turn.at(-1)!;
  return declared.length > 0
    ? declared
    : [{ name: last.id, run: machine => formerCheck(core, last, machine, probe) }];
}

const restartsAny = ({ restarts = [] }: Step, { services }: HealthTest): boolean =>
  restarts.some(service => services.includes(service));

function serviceTest(core: Core, step: Step, test: HealthTest, probe: Probe): Test {
  const { book, history } = core;
  const run = async (machine: string) => {
    const starters = book.manifest.steps.filter(
      one => restartsAny(one, test) && book.subjects(one.id).includes(machine),
    );
    if (starters.some(one => wasProven(core, one, machine))) return probe({ on: 'all' }, machine, test.text);
    // The cluster still counts on a member that has lost its disk, unless all machines start over.
    const isMissing =
      starters.some(({ id }) => history.firstProof(id, machine) !== undefined) &&
      book.subjects(step.id).some(other => wasProven(core, step, other));
    return isMissing ? "it was installed again and hasn't joined yet" : undefined;
  };
  return { name: test.services.join(', '), run };
}

async function gateTest(core: Core, gate: Step, machine: string, probe: Probe): Promise<string | undefined> {
  return core.book.subjects(gate.id).includes(machine) ? probe(gate, machine, gate.text) : undefined;
}

/** The check with the text and values of the machine's last proof. Today's may fail until the machine has had its turn. */
async function formerCheck(
  core: Core,
  step: Step,
  machine: string,
  probe: Probe,
): Promise<string | undefined> {
  if (!core.book.subjects(step.id).includes(machine)) return undefined;
  const proof = latest(core.cells().folded({ step: step.id, subject: machine }));
  // What an event has shown need not last, so its machine only has to answer.
  if (step.kind === 'event') return probe(step, machine, 'true\n');
  const check = proof && (core.journal.text(proof.digest) as Step | undefined)?.check;
  return check && probe(step, machine, check.text, proof.inputs);
}

type Probe = ReturnType<typeof prober>;

/** Waits only once for a host that doesn't answer. */
function prober(core: Core, signal?: AbortSignal) {
  const silent = new Map<string, string>();
  return async (
    place: Pick<Step, 'on'>,
    machine: string,
    script: string,
    values: Record<string, string> = {},
  ) => {
    const host = hostOf(place, machine);
    if (silent.has(host)) return silent.get(host);
    const env = { ...environmentOf(core.book, core.paths, place, machine), ...values };
    try {
      const { holds, reason } = asLooked(
        await core.hosts.machine(host).capture(script, env, TEST_LIMIT_MS, signal),
      );
      return holds ? undefined : reason;
    } catch (error) {
      if (!(error instanceof KfsError) && !signal?.aborted) throw error;
      silent.set(host, (error as Error).message);
      return silent.get(host);
    }
  };
}
