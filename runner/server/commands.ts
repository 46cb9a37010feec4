/** Does the work of `kfs run`, `check`, and the other commands while the server owns the journal. The pages show it live. */
import type { Socket } from 'node:net';
import { formatError, KfsError } from '../../base/errors.ts';
import { envelope, type Request, receive, send } from '../control/messages.ts';
import { listen } from '../control/socket.ts';
import type { Round } from '../run/series/rounds.ts';
import type { StatePaths } from '../state.ts';
import type { Hub } from './hub.ts';
import { titleOf } from './series.ts';

/** Bytes that may wait for a command that doesn't read. After that, it misses output, which the transcript still has. */
const MOST_UNSENT = 64 * 2 ** 20;

/**
 * `refresh` reads the plan from the disk, and the book unless it has this digest: a command may come sooner than the
 * watcher notices a change. Resolves with the function that stops taking commands.
 */
export function serveCommands(
  hub: Hub,
  paths: StatePaths,
  refresh: (book?: string) => Promise<void>,
): Promise<() => void> {
  return listen(paths, socket => {
    const left = new AbortController();
    socket.on('close', () => left.abort());
    const answer = async (plan: string, request: Request) => {
      if (request.type === 'series' || request.type === 'accept') {
        if (plan !== paths.plan) throw usesOther(`plan (${paths.plan})`);
        await refresh(request.type === 'series' ? request.book : undefined);
      }
      return perform(hub, request, socket, left);
    };
    receive(socket, message => {
      const { id, plan, request } = envelope.parse(message);
      void answer(plan, request).then(
        value => send(socket, { id, value }),
        error => {
          const { code, message, next } =
            error instanceof KfsError ? error : new KfsError('refused', formatError(error));
          return send(socket, { id, error: { code, message, next } });
        },
      );
    });
  });
}

function perform(hub: Hub, request: Request, socket: Socket, left: AbortController): unknown {
  const { runner } = hub;
  switch (request.type) {
    case 'series':
      return series(hub, request, socket, left.signal);
    case 'abort':
      return left.abort();
    case 'accept':
      return runner.accept(request.step, request.subject, request.digest);
    case 'forget':
      return runner.forget(request.machines);
    case 'stop':
      return runner.stop(request.run, request.force);
    case 'input':
      return runner.input(request.run, Buffer.from(request.bytes, 'base64'));
    case 'resize':
      return runner.resize(request.run, request.size);
    case 'hands':
      return runner.handsDone(request.run);
  }
}

async function series(
  hub: Hub,
  { book, selection, options }: Request & { type: 'series' },
  socket: Socket,
  signal: AbortSignal,
): Promise<Round> {
  const { runner } = hub;
  if (book !== runner.manifest().digest) throw usesOther('book');
  // A new machine's config doesn't wait for the steps of others, and its command shows no output.
  if (options.by === 'join')
    return { results: await runner.series(selection, { ...options, signal }), stopped: signal.aborted };
  const [busy] = hub.series.list();
  if (busy)
    throw new KfsError('state-busy', `kfs start is still running “${busy.title}”`, {
      next: 'wait until those steps have ended, or stop them on the page',
    });
  const own = new Set<string>();
  const unsubscribe = runner.subscribe(event => {
    if (event.type === 'run.started' && event.by === options.by) own.add(event.run);
    if ('run' in event && !own.has(event.run)) return undefined;
    const sent = send(socket, {
      event:
        event.type === 'run.output'
          ? { ...event, bytes: Buffer.from(event.bytes).toString('base64') }
          : event,
    });
    return socket.writableLength > MOST_UNSENT ? sent : undefined;
  });
  const title = `${options.mode === 'check' ? 'the checks of ' : ''}${titleOf(runner.manifest(), selection)}`;
  const round = await hub.series.queue(selection, title, { ...options, signal }).catch(error => {
    unsubscribe();
    throw error;
  });
  // After Ctrl-C, the command still waits for the end of the steps that it stops.
  if (round.stopped && !socket.destroyed) socket.on('close', unsubscribe);
  else unsubscribe();
  return round;
}

const usesOther = (what: string): KfsError =>
  new KfsError('state-busy', `kfs start uses this state directory with another ${what}`, {
    next: 'give both commands the same --book and --plan, or end kfs start',
  });
