/** `kfs trace` on a lab's cluster of any size, from the chapter Node on. */
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { execa } from 'execa';
import type { Trace } from '../../cluster/observe/trace/model.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { CHECKOUT, statePaths } from '../../runner/state.ts';
import { type Counts, sumOf } from '../harness/suite.ts';
import { holds } from './trial.ts';

type Trial = (lab: TracedLab) => Promise<string[]>;

/** These stop no service. */
export const tracesWork = (state: string, signal: AbortSignal): Promise<Counts> =>
  runTrials(new TracedLab(state, signal), {
    'two traces at once see every component, and nothing of each other': twoAtOnce,
    'Ctrl-C removes the namespace, and ends the observers': lab => interrupted(lab, 'SIGINT', []),
    'the observers of a killed trace end': lab => interrupted(lab, 'SIGKILL', []),
  });

export const stoppedServicesReturn = (state: string, signal: AbortSignal): Promise<Counts> =>
  runTrials(new TracedLab(state, signal), {
    'a trace waits for the stopped scheduler, and continues': lab => continues(lab, 'scheduler', 'binding'),
    'a trace waits for the stopped kubelet, and continues': lab => continues(lab, 'kubelet', 'kubelet'),
    'the scheduler starts again after a killed trace': lab =>
      interrupted(lab, 'SIGKILL', ['--stop', 'scheduler']),
  });

async function runTrials(lab: TracedLab, trials: Record<string, Trial>): Promise<Counts> {
  const counts: Counts[] = [];
  for (const [title, trial] of Object.entries(trials))
    counts.push(await holds(title, lab.signal, () => trial(lab)));
  return sumOf(...counts);
}

async function twoAtOnce(lab: TracedLab): Promise<string[]> {
  const traces = await Promise.all([lab.trace(), lab.trace()]);
  const wrong = traces.flatMap((trace, at) => {
    const untimed = trace.events.filter(({ ms }) => ms === undefined).map(({ id }) => id);
    const text = JSON.stringify(trace);
    process.stdout.write(`${trace.headline}\n`);
    return [
      untimed.join() !== 'apply,authorization,admission,stored,probe' &&
        `these events have no time: ${untimed}`,
      !text.includes(`/registry/deployments/${trace.namespace}/`) && 'the key in etcd is missing',
      text.includes(traces[1 - at]!.namespace) && 'a trace shows the namespace of the other',
      /eyJ[\w-]{20}|PRIVATE KEY|"secrets"/.test(text) && 'a trace shows a token, a key, or a Secret',
    ];
  });
  return [...wrong.filter(line => line !== false), ...(await lab.leftovers())];
}

async function continues(lab: TracedLab, component: string, id: string): Promise<string[]> {
  const ids = (await lab.trace('--stop', component)).events.map(event => event.id).join(' ');
  const waited = ids.includes(`${id}-stopped ${id}-started`);
  return [...(waited ? [] : [`the trace didn't wait: ${ids}`]), ...(await lab.leftovers())];
}

async function interrupted(lab: TracedLab, signal: 'SIGINT' | 'SIGKILL', flags: string[]): Promise<string[]> {
  const trace = lab.start(...flags);
  let namespace: string | undefined;
  while (!namespace && trace.nodeChildProcess.exitCode === null) {
    const deployed = await lab.kubectl('get', 'deployments', '--all-namespaces', '--no-headers');
    namespace = (await lab.namespaces()).find(name => deployed.includes(name));
  }
  trace.kill(signal);
  const { exitCode, stderr } = await trace;
  if (!namespace) return [`the trace ended too early: ${stderr}`];
  if (signal === 'SIGKILL') await lab.kubectl('delete', 'namespace', namespace, '--wait=false');
  const wrong = signal === 'SIGINT' && exitCode !== 130 ? [`the exit code is ${exitCode}: ${stderr}`] : [];
  return [...wrong, ...(await lab.leftovers())];
}

/** Prints the observer's processes, its timer, and the services that are enabled but not running. */
const LEFT_ON_MACHINE = `pgrep --list-full --full '^(nft monitor|ip -4 monitor|tail --bytes|journalctl --follow --lines=all|python3 -I -c)'
systemctl list-units --no-legend 'kfs-trace-*'
for unit in kubelet kube-scheduler; do
  if systemctl is-enabled --quiet $unit && ! systemctl is-active --quiet $unit; then echo "$unit is stopped"; fi
done 2> /dev/null`;
const LOOKS = 10;

class TracedLab {
  readonly #state: string;
  readonly signal: AbortSignal;

  constructor(state: string, signal: AbortSignal) {
    this.#state = state;
    this.signal = signal;
  }

  start(...flags: string[]) {
    const argv = ['--state', this.#state, '--json', 'trace', '--timeout', '3m', ...flags];
    return execa(join(CHECKOUT, 'kfs'), argv, { reject: false, cancelSignal: this.signal });
  }

  async trace(...flags: string[]): Promise<Trace> {
    const { failed, stdout, stderr } = await this.start(...flags);
    if (failed) throw new Error(`${/"headline":"[^"]*"/.exec(stdout) ?? stdout} ${stderr}`);
    return JSON.parse(stdout);
  }

  async kubectl(...argv: string[]): Promise<string> {
    const kubectl = join(statePaths(this.#state).bin, 'kubectl');
    return (await execa(kubectl, argv, { cancelSignal: this.signal })).stdout;
  }

  /** Those of traces, unless they are being deleted. */
  async namespaces(): Promise<string[]> {
    const table = await this.kubectl('get', 'namespaces', '--no-headers');
    return table.match(/^kfs-trace-\w+(?= +Active)/gm) ?? [];
  }

  /** A killed trace's connections take a moment to close. */
  async leftovers(looks = LOOKS): Promise<string[]> {
    const paths = statePaths(this.#state);
    const left = await this.namespaces();
    for (const { name } of loadPlan(paths.plan).machines) {
      const { stdout } = await execa('ssh', ['-F', paths.sshConfig, name, 'bash'], {
        input: LEFT_ON_MACHINE,
      });
      if (stdout) left.push(`${name}: ${stdout}`);
    }
    if (left.length === 0 || looks === 1) return left;
    await delay(2000, 0, { signal: this.signal });
    return this.leftovers(looks - 1);
  }
}
