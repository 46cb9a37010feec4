/**
 * One HTTP/2 connection to a machine's API server, through ssh and as the reader. The key stays on the workstation, and it
 * doesn't matter which machine has the virtual IP.
 */

import { once } from 'node:events';
import { STATUS_CODES } from 'node:http';
import {
  type ClientHttp2Session,
  connect as connectHttp2,
  type IncomingHttpHeaders,
  type OutgoingHttpHeaders,
} from 'node:http2';
import type { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { parseJson } from '../../base/parse-json.ts';
import { plain } from '../../base/plain-line.ts';
import { TextLines } from '../../runner/machine/lines.ts';
import type { Machine } from '../../runner/machine/machine.ts';
import type { StatePaths } from '../../runner/state.ts';
import { readIdentity } from './identity.ts';

const LIMIT_MS = 15_000;
/** With this, the server sends the columns of `kubectl get`. */
const TABLE = 'application/json;as=Table;g=meta.k8s.io;v=v1';
/** How a tunnel ends if nothing listens behind it. */
const CLOSED = ['ECONNRESET', 'EPIPE', 'ERR_STREAM_PREMATURE_CLOSE'];
const ENDED = 'the connection has ended';
const status = z.object({ message: z.string() });

export const apiFailure = (what: string, cause?: unknown): KfsError =>
  new KfsError('refused', what, { next: 'run kfs health to find out why', cause });

export class Api {
  readonly #session: ClientHttp2Session;
  readonly #tunnel: Duplex;
  #hasResponded = false;

  static async connect(
    machine: Machine,
    { port, ...identity }: ReturnType<typeof readIdentity>,
  ): Promise<Api> {
    const tunnel = (await machine.tunnel(port)).on('error', () => {});
    const createConnection = () =>
      connect({ socket: tunnel, ALPNProtocols: ['h2'], ...identity }).on('error', () => {});
    return new Api(connectHttp2(`https://${identity.servername}:${port}`, { createConnection }), tunnel);
  }

  /** Takes the first of these machines whose API server responds. */
  static async open(machines: Machine[], paths: StatePaths, signal?: AbortSignal): Promise<Api> {
    const identity = readIdentity(paths);
    const reasons: string[] = [];
    for (const machine of machines) {
      let api: Api | undefined;
      try {
        api = await Api.connect(machine, identity);
        await api.send('GET', '/api/v1/namespaces/default', { signal });
        return api;
      } catch (error) {
        api?.close();
        signal?.throwIfAborted();
        reasons.push(`${machine.name}: ${plain((error as Error).message)}`);
      }
    }
    throw apiFailure(`no API server can be used (${reasons.join('; ')})`);
  }

  private constructor(session: ClientHttp2Session, tunnel: Duplex) {
    this.#session = session.on('error', () => {});
    // The session doesn't notice that only the other side has closed. It first handles the data that has arrived.
    this.#tunnel = tunnel.once('end', () => setImmediate(() => session.destroy(new Error(ENDED))));
  }

  /** `date` is the server's time. A status in `allow` is no failure. */
  async send(
    method: string,
    path: string,
    { body, allow, signal }: { body?: object; allow?: number; signal?: AbortSignal | undefined } = {},
  ): Promise<{ value: unknown; date: number }> {
    const limit = AbortSignal.timeout(LIMIT_MS);
    const either = AbortSignal.any(signal ? [signal, limit] : [limit]);
    const { headers, text } = await this.read({ ':method': method, ':path': path }, either, body);
    const value = parseJson(text);
    const code = Number(headers[':status']);
    if (code >= 300 && code !== allow) {
      const why = status.safeParse(value).data?.message ?? `status ${code}`;
      throw apiFailure(`the API server rejects ${method} ${path}: ${plain(why)}`);
    }
    return { value, date: Date.parse(headers.date ?? '') };
  }

  /** The whole response, whatever its status. */
  async read(request: OutgoingHttpHeaders, signal: AbortSignal, body?: object) {
    const chunks: Buffer[] = [];
    const accepting = { ...request, 'accept-encoding': 'gzip' };
    const { headers, ended } = await this.#request(accepting, bytes => chunks.push(bytes), signal, body);
    await ended;
    const bytes = Buffer.concat(chunks);
    return {
      headers,
      text: String(headers['content-encoding'] === 'gzip' ? await promisify(gunzip)(bytes) : bytes),
    };
  }

  /** Resolves when the watch has begun. `over` is called when it ends, for any reason. */
  async watch(path: string, heard: (line: string) => void, over: () => void, signal: AbortSignal) {
    const lines = new TextLines(heard);
    const request = { ':path': `${path}?watch=true` };
    const { headers, ended } = await this.#request(request, bytes => lines.push(bytes), signal);
    if (Number(headers[':status']) !== 200)
      throw apiFailure(`the API server rejects a watch of ${path} with status ${headers[':status']}`);
    ended.then(() => lines.end()).then(over, over);
  }

  close(): void {
    this.#session.destroy();
    this.#tunnel.destroy();
  }

  /** Reads from the start, because a short response is gone by the time its headers have been awaited. */
  async #request(
    request: OutgoingHttpHeaders,
    heard: (bytes: Buffer) => void,
    signal: AbortSignal,
    body?: object,
  ) {
    const fail = (cause?: unknown) => this.#fail(cause);
    if (this.#session.destroyed || this.#session.closed) fail();
    const stream = this.#session.request({ ...request, 'content-type': 'application/json' }, { signal });
    stream
      .on('error', () => {})
      .on('data', heard)
      .end(body && JSON.stringify(body));
    // A stream whose connection has ended is closed without an error.
    const ended = once(stream, 'close').then(() => stream.rstCode && fail(), fail);
    const [headers] = await Promise.race([once(stream, 'response').catch(fail), ended.then(() => fail())]);
    this.#hasResponded = true;
    return { headers: headers as IncomingHttpHeaders, ended };
  }

  #fail(error?: unknown): never {
    const cause = ((error as Error | undefined)?.cause ?? error) as NodeJS.ErrnoException | undefined;
    if (!this.#hasResponded && (!cause || cause.message === ENDED || CLOSED.includes(cause.code ?? '')))
      throw apiFailure('the API server accepts no connection', error);
    throw apiFailure(`the API server doesn't respond: ${plain(cause?.message ?? ENDED)}`, error);
  }
}

type Question = [machine: Machine, paths: StatePaths, path: string, signal: AbortSignal];

/** Has a connection of its own, and no time limit but the signal. */
async function get(accept: string, ...[machine, paths, path, signal]: Question): Promise<string> {
  const api = await Api.connect(machine, readIdentity(paths));
  const { headers, text } = await api.read({ ':path': path, accept }, signal).finally(() => api.close());
  const code = Number(headers[':status']);
  if (code !== 200) throw apiFailure(`the API server returns ${code} ${STATUS_CODES[code]}`);
  return text;
}

export const getText = (...question: Question) => get('*/*', ...question);
export const getObject = async (...question: Question): Promise<unknown> =>
  JSON.parse(await get('application/json', ...question));
export const getTable = async (...question: Question): Promise<unknown> =>
  JSON.parse(await get(TABLE, ...question));
