/** A machine without processes, whose jobs end when a test says so. Thousands of runs on it take seconds. */
import { createHash } from 'node:crypto';
import { EventEmitter, once } from 'node:events';
import type { Ending, JobStatus, Machine } from '../../machine/machine.ts';

const BOOT = 'boot';

/** A job prints its id. A check passes if its text is in `made`, where a job that ends with 0 puts its own text. */
export function scriptedMachine(name: string) {
  const made = new Set<string>();
  const jobs = new Map<string, { script: string; ending?: Ending }>();
  const ends = new EventEmitter();
  function end(id: string, how: 'exited' | 'stopped', status: number): void {
    const job = jobs.get(id)!;
    job.ending ??= {
      how,
      status,
      durationMs: 1,
      bytes: id.length,
      sha256: createHash('sha256').update(id).digest('hex'),
    };
    if (status === 0) made.add(job.script);
    ends.emit(id);
  }
  const machine: Partial<Machine> = {
    name,
    facts: async () => ({ machineId: name, bootId: BOOT, user: 'reader', host: name }),
    lock: async () => ({ release: async () => {}, lost: new AbortController().signal }),
    async start({ id, script }) {
      jobs.set(id, jobs.get(id) ?? { script });
      return { bootId: BOOT };
    },
    async follow(id, offset, sink, signal) {
      if (offset === 0) await sink({ offset, bytes: Buffer.from(id) });
      if (!jobs.get(id)?.ending) await once(ends, id, { signal });
      return jobs.get(id)!.ending!;
    },
    stop: async id => end(id, 'stopped', 143),
    jobs: async () =>
      [...jobs].map(
        ([id, { ending }]): JobStatus => ({
          id,
          bootId: BOOT,
          ...(ending ? { state: 'ended', ending } : { state: 'running' }),
        }),
      ),
    capture: async script => ({ status: made.has(script) ? 0 : 1, output: '', timedOut: false }),
    awaitsInput: async () => false,
    forget: async id => void jobs.delete(id),
    close: async () => {},
  };
  const endAll = (status: number) => {
    for (const [id, { ending }] of jobs) if (!ending) end(id, 'exited', status);
  };
  return { machine: machine as Machine, made, endAll };
}
