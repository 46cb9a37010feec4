/**
 * The way out of the namespace without touching the host: slirp4netns, else pasta, else none. It runs beside the
 * namespace, as the user, and ends with it.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { z } from 'zod';
import { findProgram } from '../../base/host-packages.ts';
import type { LabPaths } from '../paths.ts';

export const uplinkSchema = z.object({
  kind: z.enum(['slirp4netns', 'pasta', 'none']),
  /** Address of the name server that it offers inside. */
  dns: z.string().optional(),
  /** Shown when there is none. */
  why: z.string().optional(),
  /** There is none because the user wants none. */
  closed: z.literal(true).optional(),
});
export type Uplink = z.infer<typeof uplinkSchema>;

/** slirp's own name server; pasta is told to answer at the same address. */
export const UPLINK_DNS = '10.0.2.3';
export const UPLINK_DEVICE = 'uplink0';

/** A closed lab has no device that leads out of its namespace, so it doesn't depend on a firewall rule. */
export const CLOSED: Uplink = { kind: 'none', why: 'the lab is closed', closed: true };

export function chooseUplink(has: (program: string) => string | undefined = findProgram): Uplink {
  if (!has('nft'))
    return { kind: 'none', why: "nft isn't installed, so the machines can't reach other networks" };
  if (has('slirp4netns')) return { kind: 'slirp4netns', dns: UPLINK_DNS };
  if (has('pasta')) return { kind: 'pasta', dns: UPLINK_DNS };
  return {
    kind: 'none',
    why: "neither slirp4netns nor pasta is installed, so the machines can't reach other networks",
  };
}

/**
 * The command that joins the namespaces of process `pid`, to be run outside of them; empty for none.
 * The host's loopback stays out of the machines' reach.
 */
export function uplinkArgv(uplink: Uplink, pid: string): string[] {
  if (uplink.kind === 'none') return [];
  const [program, users, net] = [findProgram(uplink.kind)!, `/proc/${pid}/ns/user`, `/proc/${pid}/ns/net`];
  if (uplink.kind === 'slirp4netns') {
    const where = [`--userns-path=${users}`, '--netns-type=path', net];
    return [program, '--configure', '--mtu=1500', '--disable-host-loopback', ...where, UPLINK_DEVICE];
  }
  const user = process.getuid?.() === 0 ? ['--runas', '0'] : [];
  const network = ['-I', UPLINK_DEVICE, '--dns-forward', UPLINK_DNS];
  const none = ['-t', 'none', '-u', 'none', '-T', 'none', '-U', 'none', '--no-map-gw'];
  return [program, '-f', '--config-net', ...user, ...network, ...none, '--userns', users, '--netns', net];
}

/** What the program of the way out has said. */
export const uplinkLog = (paths: LabPaths): string => join(paths.logs, 'uplink.log');

/** What there is of it now: who starts `uplink` leaves its status in a file when it ends. */
export function wayOut(uplink: Uplink, paths: LabPaths): { uplink: Uplink['kind']; noWayOut?: string } {
  if (uplink.kind === 'none') return { uplink: 'none', ...(uplink.why ? { noWayOut: uplink.why } : {}) };
  if (!existsSync(paths.uplinkEnded)) return { uplink: uplink.kind };
  return { uplink: 'none', noWayOut: `${uplink.kind} has ended (its log is ${uplinkLog(paths)})` };
}
