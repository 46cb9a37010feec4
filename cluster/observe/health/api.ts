/**
 * Reads from the API server of one machine, through the ssh connection and as the reader's kubeconfig says. The key stays
 * on the workstation, and it doesn't matter which machine has the API's address.
 */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import { json, text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { connect } from 'node:tls';
import { createGunzip } from 'node:zlib';
import { parse } from 'yaml';
import { z } from 'zod';
import type { Machine } from '../../../runner/machine/machine.ts';
import type { StatePaths } from '../../../runner/state.ts';

export const kubeconfigFile = ({ root }: StatePaths): string => join(root, 'admin.kubeconfig');

const cluster = z.object({ server: z.url(), 'certificate-authority': z.string() });
const user = z.object({ 'client-certificate': z.string(), 'client-key': z.string() });
const kubeconfig = z.object({
  clusters: z.tuple([z.object({ cluster })], z.unknown()),
  users: z.tuple([z.object({ user })], z.unknown()),
});

/** With this, the server sends the columns of `kubectl get`. */
const TABLE = 'application/json;as=Table;g=meta.k8s.io;v=v1';

type Request = [machine: Machine, paths: StatePaths, path: string, signal: AbortSignal];
export const getTable = (...request: Request) => read(json, TABLE, ...request);
export const getObject = (...request: Request) => read(json, 'application/json', ...request);
export const getText = (...request: Request) => read(text, '*/*', ...request);

async function read<T>(
  consume: (body: AsyncIterable<Buffer>) => Promise<T>,
  accept: string,
  ...[machine, paths, path, signal]: Request
): Promise<T> {
  const { port, ...identity } = readKubeconfig(kubeconfigFile(paths));
  const tunnel = await machine.tunnel(port);
  const socket = connect({ socket: tunnel, ...identity });
  try {
    const options = {
      host: identity.servername,
      port,
      path,
      headers: { accept, 'accept-encoding': 'gzip' },
      signal,
    };
    const request = get({ ...options, createConnection: () => socket }).on('error', () => {});
    const [response] = (await once(request, 'response').catch(explain)) as [IncomingMessage];
    if (response.statusCode !== 200)
      throw new Error(`the API server returns ${response.statusCode} ${response.statusMessage}`);
    const isCompressed = response.headers['content-encoding'] === 'gzip';
    return await (isCompressed ? pipeline(response, createGunzip(), consume) : consume(response));
  } finally {
    socket.on('error', () => {}).destroy();
    tunnel.on('error', () => {}).destroy();
  }
}

function explain(error: NodeJS.ErrnoException): never {
  const isClosed = ['ECONNRESET', 'EPIPE', 'ERR_STREAM_PREMATURE_CLOSE'].includes(error.code ?? '');
  throw isClosed ? new Error('the API server accepts no connection', { cause: error }) : error;
}

export function readKubeconfig(file: string) {
  const { data } = kubeconfig.safeParse(parse(readFileSync(file, 'utf8'), { logLevel: 'silent' }));
  if (!data) throw new Error("admin.kubeconfig isn't as the step control-kubeconfig writes it");
  const [[{ cluster }], [{ user }]] = [data.clusters, data.users];
  const server = new URL(cluster.server);
  return {
    port: Number(server.port || 443),
    servername: server.hostname,
    ca: readFileSync(cluster['certificate-authority']),
    // As for kubectl, this CA is the anchor, although the root has signed it.
    allowPartialTrustChain: true,
    cert: readFileSync(user['client-certificate']),
    key: readFileSync(user['client-key']),
  };
}
