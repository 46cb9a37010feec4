/** Traces the reader's own cluster, and shows the events as they come. Only its button starts a trace. */
import { render } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { LiveTrace } from '../../../cluster/services/messages.ts';
import { ask, linkState, useAnswer } from '../runner.ts';
import { Button, withCode } from '../ui.tsx';
import { withNext } from '../words.ts';
import { TracePlayer } from './player.ts';

/** Another tab may start a trace, too. */
const POLL_MS = { running: 500, idle: 2000 };

function OwnTrace({ links }: { links: string }) {
  const player = useMemo(() => new TracePlayer(JSON.parse(links)), []);
  const [pace, setPace] = useState<keyof typeof POLL_MS>('idle');
  const { value: live, set } = useAnswer({ type: 'trace', action: 'look' }, undefined, POLL_MS[pace]);
  const { hasCluster, isRunning, trace, leftover } = live ?? {};
  useLayoutEffect(() => setPace(isRunning ? 'running' : 'idle'), [isRunning]);
  useLayoutEffect(
    () => trace && player.show(trace, trace.events.length - 1),
    [JSON.stringify(trace?.events)],
  );
  const isOn = linkState.value === 'on';
  const press = async () => set(await ask({ type: 'trace', action: isRunning ? 'stop' : 'start' }));
  return (
    <>
      <div class="trace-start">
        <Button look="primary" disabled={!isOn || !hasCluster} act={press}>
          {isRunning ? 'Stop' : trace ? 'Trace again' : 'Trace my cluster'}
        </Button>
        <p role="status">{isOn && live ? statusOf(live) : 'The runner isn’t connected.'}</p>
      </div>
      <div
        hidden={!trace?.events.length}
        ref={holder => void (holder?.firstChild || holder?.append(player.element))}
      />
      <ul class="trace-notes">
        {[...(trace?.notes ?? []), leftover].map(note => note && <li>{withCode(note)}</li>)}
      </ul>
    </>
  );
}

function statusOf({ hasCluster, failure, trace }: LiveTrace): string {
  if (!hasCluster)
    return 'You have no cluster yet. Follow the book through the chapter Node, or run the route See it work.';
  return failure ? withNext(failure.message, failure.next) : (trace?.headline ?? '');
}

for (const host of document.querySelectorAll<HTMLElement>('kfs-own-trace'))
  render(<OwnTrace links={host.dataset.links!} />, host);
