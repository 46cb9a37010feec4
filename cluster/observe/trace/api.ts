/** One HTTP/2 connection to a machine's API server, as the reader. It carries all watches of a trace. */
import { plain } from '../../../base/plain-line.ts';
import { once } from 'node:events';
import { type ClientHttp2Session, connect as connectHttp2, type IncomingHttpHeaders } from 'node:http2';
import type { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { TextLines } from '../../../runner/machine/lines.ts';
import type { Machine } from '../../../runner/machine/machine.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { kubeconfigFile, readKubeconfig } from '../health/api.ts';
import { parseJson } from './parse-json.ts';

const LIMIT_MS = 15_000;
const status = z.object({ message: z.string() });

export const apiFailure = (what: string, cause?: unknown): KfsError =>
  new KfsError('refused', what, { next: 'run kfs health to find out why', cause });

export class Api {
  readonly #session: ClientHttp2Session;
  readonly #tunnel: Duplex;

  /** Takes the first of these machines whose API server responds. */
  static async open(machines: Machine[], paths: StatePaths, signal?: AbortSignal): Promise<Api> {
    const { port, ...identity } = readKubeconfig(kubeconfigFile(paths));
    const reasons: string[] = [];
    for (const machine of machines) {
      let api: Api | undefined;
      try {
        const tunnel = (await machine.tunnel(port)).on('error', () => {});
        const createConnection = () =>
          connect({ socket: tunnel, ALPNProtocols: ['h2'], ...identity }).on('error', () => {});
        api = new Api(connectHttp2(`https://${identity.servername}:${port}`, { createConnection }), tunnel);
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
    this.#tunnel = tunnel;
  }

  /** `date` is the server's time. A status in `allow` is no failure. */
  async send(
    method: string,
    path: string,
    { body, allow, signal }: { body?: object; allow?: number; signal?: AbortSignal | undefined } = {},
  ): Promise<{ value: unknown; date: number }> {
    const limit = AbortSignal.timeout(LIMIT_MS);
    const lines: string[] = [];
    const either = AbortSignal.any(signal ? [signal, limit] : [limit]);
    const { headers, ended } = await this.#request(method, path, line => lines.push(line), either, body);
    await ended;
    const value = parseJson(lines.join('\n'));
    const code = Number(headers[':status']);
    if (code >= 300 && code !== allow) {
      const why = status.safeParse(value).data?.message ?? `status ${code}`;
      throw apiFailure(`the API server rejects ${method} ${path}: ${plain(why)}`);
    }
    return { value, date: Date.parse(headers.date ?? '') };
  }

  /** Resolves when the watch has begun. `over` is called when it ends, for any reason. */
  async watch(path: string, heard: (line: string) => void, over: () => void, signal: AbortSignal) {
    const { headers, ended } = await this.#request('GET', `${path}?watch=true`, heard, signal);
    if (Number(headers[':status']) !== 200)
      throw apiFailure(`the API server rejects a watch of ${path} with status ${headers[':status']}`);
    ended.then(over, over);
  }

  close(): void {
    this.#session.destroy();
    this.#tunnel.destroy();
  }

  /** Reads from the start, because a short response is gone by the time its headers have been awaited. */
  async #request(
    method: string,
    path: string,
    heard: (line: string) => void,
    signal: AbortSignal,
    body?: object,
  ) {
    if (this.#session.destroyed || this.#session.closed) noResponse(new Error('the connection has ended'));
    const request = { ':method': method, ':path': path, 'content-type': 'application/json' };
    const stream = this.#session.request(request, { signal }).on('error', () => {});
    stream.end(body && JSON.stringify(body));
    const lines = new TextLines(heard);
    stream.on('data', (bytes: Buffer) => lines.push(bytes));
    const ended = once(stream, 'close').then(() => lines.end(), noResponse);
    const closed = ended.then(() => noResponse(new Error('the connection has ended')));
    const [headers] = await Promise.race([once(stream, 'response').catch(noResponse), closed]);
    return { headers: headers as IncomingHttpHeaders, ended };
  }
}

function noResponse(cause: unknown): never {
  const { message } = ((cause as Error).cause ?? cause) as Error;
  throw apiFailure(`the API server doesn't respond: ${plain(message)}`, cause);
}
