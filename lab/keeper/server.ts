/** The keeper's end of its socket: one request a connection, each a line of JSON, and every one is answered. */
import { createServer, type Server } from 'node:net';
import { KfsError } from '../../base/errors.ts';
import type { Answer, Request } from './protocol.ts';

/** Not listening yet. What `answer` throws is told to whoever asked; it never ends the process. */
export function requestServer(answer: (request: Request) => Promise<Answer>): Server {
  const reply = async (line: string) => answer(parse(line));
  return createServer(client => {
    let text = '';
    client.on('error', () => {});
    client.on('data', async (chunk: Buffer) => {
      text += chunk.toString();
      if (text.endsWith('\n')) client.end(`${JSON.stringify(await reply(text).catch(refusal))}\n`);
    });
  });
}

/** All machines hang on the keeper: a line that is no request is refused like any other. */
function parse(line: string): Request {
  try {
    return JSON.parse(line) as Request;
  } catch (cause) {
    throw new KfsError('usage', "the lab's keeper received a line that isn't JSON", {
      next: 'use the commands of `kfs lab` (lab/keeper/protocol.ts describes the protocol)',
      cause,
    });
  }
}

/** An error as the answer that tells it. */
export function refusal(error: unknown): Answer {
  const message = error instanceof Error ? error.message : String(error);
  if (!(error instanceof KfsError)) return { ok: false, code: 'lab-failed', message };
  return { ok: false, code: error.code, message, next: error.next };
}
