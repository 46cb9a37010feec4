/** Where the API is and who the reader is, as `admin.kubeconfig` says. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import type { StatePaths } from '../../runner/state.ts';

export const kubeconfigFile = ({ root }: StatePaths): string => join(root, 'admin.kubeconfig');

const cluster = z.object({ server: z.url(), 'certificate-authority': z.string() });
const user = z.object({ 'client-certificate': z.string(), 'client-key': z.string() });
const kubeconfig = z.object({
  clusters: z.tuple([z.object({ cluster })], z.unknown()),
  users: z.tuple([z.object({ user })], z.unknown()),
});

export function readIdentity(paths: StatePaths) {
  const { data } = kubeconfig.safeParse(
    parse(readFileSync(kubeconfigFile(paths), 'utf8'), { logLevel: 'silent' }),
  );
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
