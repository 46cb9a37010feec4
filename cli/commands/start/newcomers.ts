import { formatError } from '../../../base/errors.ts';
import { Newcomers } from '../../../cluster/operate/join/newcomers.ts';
import { waitingMachines } from '../../../cluster/operate/join/waiting.ts';
import type { ClusterRunner } from '../../../cluster/plan/for-runner.ts';
import type { Hub } from '../../../runner/server/hub.ts';
import type { Globals } from '../../context.ts';

const LOOK_MS = 2000;

/** Returns the end of it. */
export function letMachinesJoin(
  { paths, json }: Globals,
  runner: ClusterRunner,
  series: Hub['series'],
): () => void {
  const tell = (line: string) => {
    if (!json) process.stderr.write(`kfs: ${line}\n`);
  };
  const ended = new AbortController();
  const newcomers = new Newcomers({
    paths,
    signal: ended.signal,
    run: (_runner, selection, title, { destroy, signal }) =>
      series.queue(selection, title, {
        by: 'page',
        mode: 'run',
        destroy,
        signal: AbortSignal.any([ended.signal, signal]),
      }),
    tell,
  });
  let timer: NodeJS.Timeout;
  let last = '';
  const look = async () => {
    try {
      const waiting = await waitingMachines(paths, runner.plan());
      newcomers.begin(runner, await newcomers.due(waiting));
    } catch (error) {
      const told = formatError(error);
      if (told !== last) tell(told);
      last = told;
    }
    timer = setTimeout(look, LOOK_MS);
  };
  timer = setTimeout(look, LOOK_MS);
  return () => {
    ended.abort();
    clearTimeout(timer);
  };
}
