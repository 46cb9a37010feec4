/** A stand-in for the API server on the loopback interface, with the certificates that `kfs pki` has made for the real one. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import type { AddressInfo, Socket } from 'node:net';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { stringify } from 'yaml';
import type { StatePaths } from '../../../../runner/state.ts';
import { kubeconfigFile } from '../../../kubernetes/identity.ts';
import type { Plan } from '../../../plan/plan.ts';
import { answer } from './answers.ts';

/** Also writes the reader's kubeconfig. Returns what stops the server. */
export async function startApiServer(paths: StatePaths, plan: Plan): Promise<() => void> {
  const at = (file: string) => join(paths.pki, file);
  const own = `machines/${plan.machines[0]!.name}/kubernetes/apiserver`;
  const read = (file: string) => readFileSync(at(file));
  const ca = ['kubernetes/ca.crt', 'root/ca.crt'].map(read);
  const options = { cert: read(`${own}.crt`), key: read(`${own}.key`), ca, requestCert: true };
  const server = createSecureServer(options, ({ url, headers }, response) => {
    const kind = /^\/api\/v1\/(nodes|pods|persistentvolumeclaims)\?includeObject=Object$/.exec(
      url ?? '',
    )?.[1];
    if (url === '/cut-off') response.write('half', () => setTimeout(() => sockets.at(-1)!.destroy(), 100));
    else if (!kind || !headers.accept?.includes('as=Table')) response.writeHead(404).end();
    // The real server compresses only large answers.
    else if (kind === 'pods')
      response.writeHead(200, { 'content-encoding': 'gzip' }).end(gzipSync(answer('pods.json')));
    else response.end(kind === 'nodes' ? answer('nodes.json') : '{ "columnDefinitions": [], "rows": [] }');
  });
  const sockets: Socket[] = [];
  server.on('connection', socket => sockets.push(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  const cluster = {
    server: `https://${plan.api.name}:${port}`,
    'certificate-authority': at('kubernetes/ca.crt'),
  };
  const user = { 'client-certificate': at('people/admin.crt'), 'client-key': at('people/admin.key') };
  writeFileSync(kubeconfigFile(paths), stringify({ clusters: [{ cluster }], users: [{ user }] }));
  return () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
}
