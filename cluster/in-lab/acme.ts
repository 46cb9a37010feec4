/** The lab's public CA and DNS provider, with their places in the plan and among the keys. */
import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';
import { Lab, type Report } from '../../lab/lab.ts';
import { LabServer } from '../../lab/servers.ts';
import { insideLabArgv } from '../../lab/ssh.ts';
import type { StatePaths } from '../../runner/state.ts';
import { setInPlan } from '../plan/edit.ts';
import { loadPlan } from '../plan/load.ts';
import {
  credentialsFor,
  directoryUrl,
  LAB_DOMAIN,
  type NameServer,
  prepareKnot,
  preparePebble,
  rootUrl,
} from './acme-servers.ts';
import { assertOfLab } from './applications.ts';

export const ACME_STATES = ['on', 'off', 'refusing'] as const;
export type AcmeState = (typeof ACME_STATES)[number];

export interface AcmeStatus {
  state: AcmeState;
  /** What `applications.public` must be to use these servers. A plan that names another CA keeps that, and its keys. */
  value: { domain: string; provider: string; server: string };
  inPlan: boolean;
}

/** The lab's router has port 53. */
const DNS_PORT = 5353;

/** No other name server delegates to Knot, so lego asks it directly. */
const resolverLines = ({ address, port }: NameServer): string => `LEGO_DNS_RESOLVERS=${address}:${port}
LEGO_DNS_PROPAGATION_DISABLE_ANS=true
`;

export async function setAcme(paths: StatePaths, state: AcmeState, report?: Report): Promise<AcmeStatus> {
  const plan = loadPlan(paths.plan);
  assertOfLab(plan, 'applications.public', "Let's Encrypt certificates");
  if (!plan.applications)
    throw new KfsError('usage', 'the plan has no web sites', { next: 'run `kfs lab applications` first' });
  const lab = new Lab(paths.lab);
  const [knot, pebble] = [new LabServer(lab.paths, 'knot'), new LabServer(lab.paths, 'pebble')];
  const address = plan.network.workstation;
  const value = { domain: LAB_DOMAIN, provider: 'dnsupdate', server: directoryUrl(address) };
  const named = plan.applications.public;
  if (state === 'off') {
    for (const server of [knot, pebble]) await server.switchOff();
    return { state, value, inPlan: named?.server === value.server };
  }
  const keeperPid = await lab.insidePid();
  const names = { folder: knot.folder, address, port: DNS_PORT };
  await knot.switchOn(keeperPid, await prepareKnot(names, state === 'on', report));
  if (!pebble.isRunning())
    await pebble.switchOn(keeperPid, await preparePebble(pebble.folder, names, report));
  if (named && named.server !== value.server) return { state, value, inPlan: false };

  keep(paths, 'credentials', () => credentialsFor(names) + resolverLines(names));
  keep(paths, 'server.pem', () => readFileSync(join(pebble.folder, 'server.pem'), 'utf8'));
  await addRoot(paths, pebble, keeperPid, address);
  if (!named) setInPlan(paths.plan, ['applications', 'public'], value);
  return { state, value, inPlan: true };
}

/** Pebble has a new root each time it starts, and it starts with the lab. */
export async function trustRestartedPebble(paths: StatePaths): Promise<void> {
  const lab = new Lab(paths.lab);
  const pebble = new LabServer(lab.paths, 'pebble');
  if (!pebble.isRunning()) return;
  const { network, applications } = loadPlan(paths.plan);
  if (applications?.public?.server === directoryUrl(network.workstation))
    await addRoot(paths, pebble, await lab.insidePid(), network.workstation);
}

async function addRoot(paths: StatePaths, pebble: LabServer, keeperPid: string, address: string) {
  const root = await fetchRoot(keeperPid, address, join(pebble.folder, 'server.pem'));
  keep(paths, 'roots.pem', earlier => (earlier.includes(root) ? earlier : earlier + root));
}

/** Writes only a change, because a newer file among the keys asks for a new backup of them. */
function keep({ pki }: StatePaths, name: string, update: (text: string) => string): void {
  const file = join(pki, 'acme', name);
  const before = existsSync(file) ? readFileSync(file, 'utf8') : '';
  const after = update(before);
  mkdirSync(join(pki, 'acme'), { recursive: true, mode: 0o700 });
  if (after !== before) replaceFile(file, after, 0o600);
}

async function fetchRoot(keeperPid: string, address: string, serverFile: string): Promise<string> {
  const curl = ['curl', '--fail', '--silent', '--noproxy', '*', '--max-time', '30', '--cacert', serverFile];
  // The port for the roots may open a moment after the one for ACME.
  curl.push('--retry', '3', '--retry-connrefused');
  const [program, ...words] = insideLabArgv(keeperPid, [...curl, rootUrl(address)]);
  const { failed, stdout } = await execa(program!, words, { reject: false });
  if (failed)
    throw new KfsError('lab-failed', "the lab's certificate authority doesn't respond", {
      next: 'run `kfs lab acme off`, and then `kfs lab acme`',
    });
  return `${stdout}\n`;
}
