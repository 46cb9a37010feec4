/** Downloads a file whose digest is known. An interrupted download continues where it stopped. */
import { createWriteStream, existsSync, statSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { getCACertificates } from 'node:tls';
import type { Dispatcher, Response } from 'undici';
import { KfsError } from '../base/errors.ts';
import { sha256 } from './sums.ts';

export interface DownloadOptions {
  signal?: AbortSignal;
  /** Goes before `http_proxy` and `https_proxy`. */
  proxy?: string;
  /** `total` is 0 if the server doesn't say. */
  onBytes?(done: number, total: number): void;
}

/** The server didn't deliver. `status` is undefined if it didn't answer, or broke off. */
export class Unavailable extends KfsError {
  readonly status: number | undefined;

  constructor(url: string, why: string, status?: number) {
    super('software-invalid', `${url} couldn't be fetched: ${why}`, {
      next: 'check the address and your connection, then run the same command again',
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
const TRIES = 3;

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
  await retrying(url, options, () => fetchRest(url, part, options));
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
  await pipeline(counted, createWriteStream(part, { flags: status === 206 ? 'a' : 'w', flush: true }));
}

const agents = new Map<string | undefined, Dispatcher>();

async function request(url: string, offset: number, { signal, proxy }: DownloadOptions): Promise<Response> {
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
  const response = await fetch(url, { dispatcher: agents.get(proxy), headers, signal });
  if (response.ok || (offset > 0 && response.status === 416)) return response;
  await response.body?.cancel();
  throw new Unavailable(url, `the server answered ${response.status}`, response.status);
}

async function retrying<T>(url: string, { signal }: DownloadOptions, attempt: () => Promise<T>): Promise<T> {
  for (let tried = 1; ; tried++) {
    try {
      return await attempt();
    } catch (error) {
      if (signal?.aborted) throw new KfsError('interrupted', 'the download was stopped');
      const failure = explained(url, error as NodeJS.ErrnoException);
      const mayPass = failure instanceof Unavailable && (failure.status ?? 500) >= 500;
      if (!mayPass || tried === TRIES) throw failure;
      await sleep(300 * tried ** 2);
    }
  }
}

function explained(url: string, error: NodeJS.ErrnoException): Error {
  if (error.code === 'ENOSPC')
    return new KfsError('disk-full', `fetching ${url} failed: the disk is full`, {
      next: 'free some space, then run the same command again',
    });
  // `fetch` wraps every fault of the network in a TypeError.
  if (!(error instanceof TypeError)) return error;
  const cause = error.cause as NodeJS.ErrnoException | undefined;
  return new Unavailable(url, cause?.message || cause?.code || error.message);
}
