/** Downloads a file whose digest is known. An interrupted download continues where it stopped. */
import { existsSync, statSync } from 'node:fs';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { getCACertificates } from 'node:tls';
import type { Dispatcher, Response } from 'undici';
import { KfsError } from '../base/errors.ts';
import { type ProxySetting, parseProxy, proxyFor } from './proxy.ts';
import { sha256 } from './sums.ts';

export interface DownloadOptions {
  signal?: AbortSignal;
  /** apt's proxy, which goes before `http_proxy` and its relatives. */
  proxy?: string;
  /** The first pause between attempts. Later ones are longer. */
  pauseMs?: number;
  /** `total` is 0 if the server doesn't say. */
  onBytes?(done: number, total: number): void;
}

/** The server didn't deliver. `status` is undefined if it didn't answer, or broke off. */
export class Unavailable extends KfsError {
  readonly status: number | undefined;

  constructor(url: string, why: string, status?: number, proxy?: ProxySetting) {
    const way = proxy
      ? `the address, your connection, and the proxy in ${proxy.source}`
      : 'the address and your connection';
    super('software-invalid', `${url} couldn't be fetched: ${why}`, {
      next: `check ${way}, then run the same command again`,
    });
    this.status = status;
  }
}

export class WrongDigest extends KfsError {
  constructor(url: string, found: string, wanted: string) {
    super('software-invalid', `${url} has the digest ${found} instead of ${wanted}, so it was discarded`, {
      next: 'run the same command again, or use another server',
    });
  }
}

const SILENCE_MS = 30_000;
/** Attempts in a row that bring nothing. A download that has begun waits out an outage of about 40 seconds. */
const TRIES = { atFirst: 3, onceBegun: 8 };

/** `file` exists only with the right digest. The caller must keep other processes from fetching the same file. */
export async function download(
  url: string,
  digest: string,
  file: string,
  options: DownloadOptions = {},
): Promise<void> {
  if (existsSync(file) && (await sha256(file)) === digest) return;
  await mkdir(dirname(file), { recursive: true });
  await rm(file, { force: true });
  const part = `${file}.part`;
  const resumed = sizeOf(part) > 0;
  await retrying(
    url,
    options,
    () => fetchRest(url, part, options),
    () => sizeOf(part),
  );
  const found = await sha256(part);
  if (found === digest) return rename(part, file);
  await rm(part);
  // A power failure may have damaged the earlier part, which isn't this server's fault.
  if (resumed) return download(url, digest, file, options);
  throw new WrongDigest(url, found, digest);
}

/** For a small file that carries its own signature. */
export const downloadText = (url: string, options: DownloadOptions = {}): Promise<string> =>
  retrying(url, options, async () => (await request(url, 0, options)).text());

const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;

async function fetchRest(url: string, part: string, options: DownloadOptions): Promise<void> {
  const { status, headers, body } = await request(url, sizeOf(part), options);
  if (status === 416) return body?.cancel();
  let done = status === 206 ? sizeOf(part) : 0;
  const total = headers.has('content-length') ? done + Number(headers.get('content-length')) : 0;
  async function* counted() {
    for await (const bytes of body ?? []) {
      done += bytes.length;
      options.onBytes?.(done, total);
      yield bytes;
    }
  }
  // A stream's pipeline would fail before its last write has ended, and the next attempt would fetch those bytes again.
  await writeFile(part, counted(), { flag: status === 206 ? 'a' : 'w', flush: true });
}

const agents = new Map<string, Dispatcher>();

const proxyOf = (url: string, { proxy }: DownloadOptions): ProxySetting | undefined =>
  proxy ? parseProxy(proxy, "apt's configuration") : proxyFor(/^https:/i.test(url) ? 'https' : 'http');

async function request(url: string, offset: number, options: DownloadOptions): Promise<Response> {
  const through = proxyOf(url, options);
  // An empty text keeps undici from reading the variables itself.
  const proxy = through?.url ?? '';
  const { EnvHttpProxyAgent, fetch } = await import('undici');
  if (!agents.has(proxy)) {
    const tls = { ca: [...getCACertificates('default'), ...getCACertificates('system')] };
    const agent = new EnvHttpProxyAgent({
      httpProxy: proxy,
      httpsProxy: proxy,
      noProxy: process.env.no_proxy ?? process.env.NO_PROXY ?? 'localhost,127.0.0.1',
      proxyTunnel: false, // caching proxies refuse a tunnel to port 80
      connect: tls,
      requestTls: tls,
      headersTimeout: SILENCE_MS,
      bodyTimeout: SILENCE_MS,
    });
    agents.set(proxy, agent);
  }
  const headers: Record<string, string> = offset > 0 ? { range: `bytes=${offset}-` } : {};
  const response = await fetch(url, { dispatcher: agents.get(proxy), headers, signal: options.signal });
  if (response.ok || (offset > 0 && response.status === 416)) return response;
  await response.body?.cancel();
  throw new Unavailable(url, `the server answered ${response.status}`, response.status, through);
}

/** `progress` tells how many bytes have arrived so far. */
async function retrying<T>(
  url: string,
  options: DownloadOptions,
  attempt: () => Promise<T>,
  progress = () => 0,
): Promise<T> {
  const { signal, pauseMs = 300 } = options;
  let [furthest, tries] = [progress(), TRIES.atFirst];
  for (let failed = 1; ; failed++) {
    try {
      return await attempt();
    } catch (error) {
      if (signal?.aborted) throw new KfsError('interrupted', 'the download was stopped');
      if (progress() > furthest) [furthest, tries, failed] = [progress(), TRIES.onceBegun, 1];
      const failure = explained(url, error as NodeJS.ErrnoException, options);
      if (!mayPass(failure) || failed === tries) throw failure;
      // After an interruption, the next attempt fails at once.
      await sleep(pauseMs * failed ** 2, undefined, { signal }).catch(() => {});
    }
  }
}

const mayPass = (failure: Error): boolean =>
  failure instanceof Unavailable && ((failure.status ?? 500) >= 500 || [408, 429].includes(failure.status!));

function explained(url: string, error: NodeJS.ErrnoException, options: DownloadOptions): Error {
  if (error.code === 'ENOSPC')
    return new KfsError('disk-full', `fetching ${url} failed: the disk is full`, {
      next: 'free some space, then run the same command again',
    });
  // `fetch` wraps every network error in a TypeError.
  if (!(error instanceof TypeError)) return error;
  const cause = error.cause as NodeJS.ErrnoException | undefined;
  return new Unavailable(
    url,
    cause?.message || cause?.code || error.message,
    undefined,
    proxyOf(url, options),
  );
}
