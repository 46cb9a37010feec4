/** The files and commands of a DNS provider (Knot) and a public CA (Pebble), each in a directory of its own. */
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import type { ServerOrder } from '../../lab/servers.ts';
import type { Report } from '../../software/builder/cache.ts';
import { builtFile } from '../../software/built-file.ts';
import { ROOT_FILE } from '../../software/component.ts';

/** RFC 6761 reserves `.test`, so no real name server has this zone. */
const ZONE = 'example.test';
export const LAB_DOMAIN = `home.${ZONE}`;

const [ACME_PORT, MANAGEMENT_PORT] = [14000, 15000];
const LIFETIME_SECONDS = 45 * 86_400;

export const directoryUrl = (address: string): string => `https://${address}:${ACME_PORT}/dir`;
export const rootUrl = (address: string): string => `https://${address}:${MANAGEMENT_PORT}/roots/0`;

export interface NameServer {
  folder: string;
  address: string;
  port: number;
}

/** The TSIG key, which is created once. */
function keyOf(folder: string): string {
  const file = join(folder, 'key');
  mkdirSync(folder, { recursive: true });
  if (!existsSync(file)) replaceFile(file, randomBytes(32).toString('base64'), 0o600);
  return readFileSync(file, 'utf8');
}

/** lego's variables for this name server. */
export const credentialsFor = ({ folder, address, port }: NameServer): string =>
  `DNSUPDATE_NAMESERVER=${address}:${port}
DNSUPDATE_TSIG_ALGORITHM=hmac-sha256.
DNSUPDATE_TSIG_KEY=lego
DNSUPDATE_TSIG_SECRET=${keyOf(folder)}
`;

/** Without `accepts`, it refuses every update, as a provider does when a token has expired. */
export async function prepareKnot(
  server: NameServer,
  accepts: boolean,
  report?: Report,
): Promise<ServerOrder> {
  const { folder, address, port } = server;
  // The directory may be too deep for the path of a socket, and may move with the state.
  const config = `server:
  rundir: /proc/self/cwd
  listen: ${address}@${port}
  udp-workers: 1
  tcp-workers: 1
  background-workers: 1
log:
  - target: stderr
    any: info
database:
  storage: /proc/self/cwd
key:
  - id: lego
    algorithm: hmac-sha256
    secret: ${keyOf(folder)}
acl:
  - id: challenges
    key: lego
    action: update
    update-type: TXT
zone:
  - domain: ${ZONE}
    file: /proc/self/cwd/zone
    zonefile-sync: -1
    journal-content: none
${accepts ? '    acl: challenges\n' : ''}`;
  replaceFile(join(folder, 'knot.conf'), config, 0o600);
  // The wildcard is what dynamic DNS leaves in many zones.
  const records = [
    '@ 60 SOA ns hostmaster 1 60 60 60 60',
    '@ 60 NS ns',
    `ns 60 A ${address}`,
    '* 60 CNAME dynamic.invalid.',
  ];
  replaceFile(join(folder, 'zone'), `${records.join('\n')}\n`);
  await unpackKnot(folder, report);
  replaceFile(join(folder, 'start'), START_KNOT);
  return { argv: ['sh', 'start'], address, port };
}

/**
 * Knot won't start while another process has the number in its old PID file. It runs with Debian's own loader and
 * libraries, because the workstation's may be older.
 */
const START_KNOT = `rm -f knot.pid
libraries=root/usr/lib/x86_64-linux-gnu
exec $libraries/ld-linux-x86-64.so.2 --library-path $libraries root/usr/sbin/knotd --config=knot.conf
`;

async function unpackKnot(folder: string, report?: Report): Promise<void> {
  const [root, draft] = [join(folder, 'root'), join(folder, 'root.part')];
  if (existsSync(root)) return;
  const archive = await builtFile('knot', ROOT_FILE, report);
  rmSync(draft, { recursive: true, force: true });
  mkdirSync(draft);
  await execa('tar', ['--extract', '--no-same-owner', `--file=${archive}`, `--directory=${draft}`]);
  renameSync(draft, root);
}

/** Its own TLS certificate is `server.pem` in the directory. It keeps its root and its accounts only in memory. */
export async function preparePebble(
  folder: string,
  names: NameServer,
  report?: Report,
): Promise<ServerOrder> {
  const { address } = names;
  mkdirSync(folder, { recursive: true });
  if (!existsSync(join(folder, 'server.pem')))
    await execa(
      'openssl',
      [
        ...['req', '-x509', '-newkey', 'rsa:2048', '-noenc', '-keyout', 'server.key', '-out', 'server.pem'],
        ...['-days', '3650', '-subj', '/CN=Pebble', '-addext', `subjectAltName=IP:${address}`],
      ],
      { cwd: folder },
    );
  const pebble = {
    listenAddress: `${address}:${ACME_PORT}`,
    managementListenAddress: `${address}:${MANAGEMENT_PORT}`,
    certificate: 'server.pem',
    privateKey: 'server.key',
    certificateValidityPeriod: LIFETIME_SECONDS,
  };
  replaceFile(join(folder, 'pebble.json'), JSON.stringify({ pebble }));
  // By default, Pebble tests its clients with random delays, rejected nonces, and skipped challenges.
  const steady = ['PEBBLE_VA_NOSLEEP=1', 'PEBBLE_WFE_NONCEREJECT=0', 'PEBBLE_AUTHZREUSE=0'];
  const options = ['-config=pebble.json', `-dnsserver=${address}:${names.port}`];
  return {
    argv: [...steady, await builtFile('pebble', 'pebble', report), ...options],
    address,
    port: ACME_PORT,
  };
}
