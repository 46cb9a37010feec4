/** `kfs trace`: what the page How Kubernetes works shows, for the reader's own cluster. */
import { type Command, InvalidArgumentError, Option } from 'commander';
import { duration, parseDuration } from '../../base/duration.ts';
import { KfsError } from '../../base/errors.ts';
import { merge } from '../../cluster/observe/trace/merge.ts';
import { LONGEST_TRACE_MS } from '../../cluster/observe/trace/namespace.ts';
import { STOPPABLE, type TraceOptions, TraceRun, USUAL_TIMEOUT_MS } from '../../cluster/observe/trace/run.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import type { Machine } from '../../runner/machine/machine.ts';
import { machineNamed } from '../../runner/machine/named.ts';
import { globals } from '../context.ts';
import { EXIT } from '../exit.ts';
import { interruptSignal } from '../terminal/interruptible.ts';
import { reportFile } from '../terminal/report-file.ts';
import { printResult } from '../terminal/result.ts';
import { Screen } from '../terminal/screen.ts';
import { traceText } from '../terminal/trace.ts';

const HELP = `
Applies a small Deployment and a Service in a namespace of its own, waits for
the pod's first response, and deletes the namespace. Each event comes with the
line that proves it, from the audit log, the journal, or another source.

The exit code is 0 if the pod responds. Otherwise it's 1, and the timeline ends
at the component that didn't act.

  kfs trace                     follow one kubectl apply through the cluster
  kfs trace --stop scheduler    see it halt and continue, in the lab`;

const LOOK_MS = 250;

interface Flags {
  verbose?: boolean;
  timeout?: number;
  stop?: TraceOptions['stop'];
  record?: string;
}

export function register(cli: Command): void {
  const stop = new Option(
    '--stop <component>',
    'in the lab, stop this component until the pod has waited for it',
  );
  cli
    .command('trace')
    .option('--verbose', 'also explain each event, and show the whole lines')
    .option(
      '--timeout <time>',
      `how long to wait for the pod (default: ${duration(USUAL_TIMEOUT_MS)})`,
      timeout,
    )
    .addOption(stop.choices(Object.keys(STOPPABLE)))
    .option('--record <file>', 'also write the collected lines to this file')
    .addHelpText('after', HELP)
    .action(async (flags: Flags, command: Command) => {
      const context = globals(command);
      const { paths } = context;
      const save = flags.record === undefined ? undefined : reportFile(flags.record);
      const machines = new Map<string, Machine>();
      const machine = (name: string) => {
        if (!machines.has(name)) machines.set(name, machineNamed(name, paths));
        return machines.get(name)!;
      };
      const options = { timeoutMs: flags.timeout ?? USUAL_TIMEOUT_MS, stop: flags.stop };
      const run = new TraceRun({ paths, plan: loadPlan(paths.plan), machine }, options);
      try {
        await withProgress(run);
      } finally {
        await Promise.allSettled([...machines.values()].map(each => each.close()));
        if (run.leftover) process.stderr.write(`${run.leftover}\n`);
      }
      const trace = merge(run.evidence());
      printResult(context, trace, traceText(trace, flags.verbose ?? false));
      save?.(`${JSON.stringify(run.evidence(), null, 2)}\n`);
      process.exitCode = trace.outcome === 'responded' ? EXIT.ok : EXIT.failed;
    });
}

async function withProgress(run: TraceRun): Promise<void> {
  const signal = interruptSignal();
  const screen = new Screen(process.stderr);
  const words = () => (signal.aborted ? 'Cleaning up…' : merge(run.evidence()).headline);
  const timer = setInterval(
    () => screen.status(words().slice(0, (process.stderr.columns || 80) - 1)),
    LOOK_MS,
  );
  try {
    await run.run(signal);
  } catch (cause) {
    throw signal.aborted ? new KfsError('interrupted', 'you stopped the trace', { cause }) : cause;
  } finally {
    clearInterval(timer);
    screen.status('');
  }
}

function timeout(text: string): number {
  const ms = parseDuration(text);
  if (ms === null || ms < 1000 || ms > LONGEST_TRACE_MS)
    throw new InvalidArgumentError(`Write a time from 1s to ${LONGEST_TRACE_MS / 60_000}m, such as 90s.`);
  return ms;
}
