/** `kfs trace` on a lab's cluster of any size, from the chapter Node on. */
import { execa } from 'execa';
import type { Trace } from '../../cluster/observe/trace/model.ts';
import type { BookLab } from './book-lab.ts';
import { soon, type TrialsOf } from './trial.ts';

/** These stop no service. */
export const TRACES: TrialsOf<BookLab> = {
  'two traces at once see every component, and nothing of each other': twoAtOnce,
  'Ctrl-C removes the namespace, and ends the observers': lab => interrupted(lab, 'SIGINT', []),
  'the observers of a killed trace end': lab => interrupted(lab, 'SIGKILL', []),
};

export const STOPPED_SERVICES: TrialsOf<BookLab> = {
  'a trace waits for the stopped scheduler, and continues': lab => continues(lab, 'scheduler', 'binding'),
  'a trace waits for the stopped kubelet, and continues': lab => continues(lab, 'kubelet', 'kubelet'),
  'the scheduler starts again after a killed trace': lab =>
    interrupted(lab, 'SIGKILL', ['--stop', 'scheduler']),
};

async function twoAtOnce(lab: BookLab): Promise<string[]> {
  const traces = await Promise.all([traced(lab), traced(lab)]);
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
  return [...wrong.filter(line => line !== false), ...(await leftovers(lab))];
}

async function continues(lab: BookLab, component: string, id: string): Promise<string[]> {
  const ids = (await traced(lab, '--stop', component)).events.map(event => event.id).join(' ');
  const waited = ids.includes(`${id}-stopped ${id}-started`);
  return [...(waited ? [] : [`the trace didn't wait: ${ids}`]), ...(await leftovers(lab))];
}

async function interrupted(lab: BookLab, signal: 'SIGINT' | 'SIGKILL', flags: string[]): Promise<string[]> {
  const trace = start(lab, flags);
  let namespace: string | undefined;
  while (!namespace && trace.nodeChildProcess.exitCode === null) {
    const deployed = await lab.kubectl('get', 'deployments', '--all-namespaces', '--no-headers');
    namespace = (await namespaces(lab)).find(name => deployed.includes(name));
  }
  trace.kill(signal);
  const { exitCode, stderr } = await trace;
  if (!namespace) return [`the trace ended too early: ${stderr}`];
  if (signal === 'SIGKILL') await lab.kubectl('delete', 'namespace', namespace, '--wait=false');
  const wrong = signal === 'SIGINT' && exitCode !== 130 ? [`the exit code is ${exitCode}: ${stderr}`] : [];
  return [...wrong, ...(await leftovers(lab))];
}

/** Prints the observer's processes, its timer, and the services that are enabled but not running. */
const LEFT_ON_MACHINE = `pgrep --list-full --full '^(nft monitor|ip -4 monitor|tail --bytes|journalctl --follow --lines=all|python3 -I -c)'
systemctl list-units --no-legend 'kfs-trace-*'
for unit in kubelet kube-scheduler; do
  if systemctl is-enabled --quiet $unit && ! systemctl is-active --quiet $unit; then echo "$unit is stopped"; fi
done 2> /dev/null`;

const start = (lab: BookLab, flags: string[]) => lab.json('trace', '--timeout', '3m', ...flags);

async function traced(lab: BookLab, ...flags: string[]): Promise<Trace> {
  const { failed, stdout, stderr } = await start(lab, flags);
  if (failed) throw new Error(`${/"headline":"[^"]*"/.exec(stdout) ?? stdout} ${stderr}`);
  return JSON.parse(stdout);
}

/** Those of traces, unless they are being deleted. */
const namespaces = async (lab: BookLab): Promise<string[]> =>
  (await lab.kubectl('get', 'namespaces', '--no-headers')).match(/^kfs-trace-\w+(?= +Active)/gm) ?? [];

/** A killed trace's connections take a moment to close. */
function leftovers(lab: BookLab): Promise<string[]> {
  const look = async () => {
    const left = await namespaces(lab);
    for (const { name } of lab.plan.machines) {
      const { stdout } = await execa('ssh', ['-F', lab.paths.sshConfig, name, 'bash'], {
        input: LEFT_ON_MACHINE,
      });
      if (stdout) left.push(`${name}: ${stdout}`);
    }
    return left;
  };
  return soon(look, { timeout: 40_000, pause: 2000, signal: lab.signal });
}
