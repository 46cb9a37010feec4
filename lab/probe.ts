/** What this host allows, with the reason where it does not, and what to do about it. */
import { accessSync, constants, existsSync } from 'node:fs';
import { totalmem } from 'node:os';
import { execaSync } from 'execa';
import { KfsError } from '../base/errors.ts';
import { findProgram, installLine, missingPackages } from '../base/host-packages.ts';
import { count } from '../base/words.ts';
import { hostPackages } from '../software/builder/host.ts';
import { namespacesDenied, unshareProgram } from '../software/builder/namespaces.ts';
import { kvmClosed } from './kvm.ts';
import { freeMib, SHARED_MEMORY, unusable } from './machine/memory.ts';
import { textOf } from './machine/proc.ts';
import { chooseUplink } from './network/uplink.ts';
import { DEFAULTS } from './spec.ts';

export interface Finding {
  /** Short permanent name, for programs. */
  id: string;
  what: string;
  ok: boolean;
  /** False: the lab works without it, but less well. */
  needed: boolean;
  why: string;
  next?: string;
}

/** Takes well under a second; KVM is only looked at here, and tried when QEMU is wanted. */
export function probe(): Finding[] {
  return [architecture(), namespaces(), tun(), nat(), way(), sharedMemory(), mappings(), kvm(), programs()];
}

/** Throws the first thing that makes a lab impossible here. */
export async function requireHost(): Promise<void> {
  const bad = probe().find(finding => finding.needed && !finding.ok);
  if (!bad) return;
  throw new KfsError('host-unsupported', `this host can't run a lab: ${bad.why}`, { next: bad.next });
}

function architecture(): Finding {
  const ok = process.platform === 'linux' && process.arch === 'x64';
  const why = ok
    ? 'Linux on x86-64'
    : `the lab needs Linux on x86-64, and this is ${process.platform} on ${process.arch}`;
  return { id: 'architecture', what: 'processor', ok, needed: true, why };
}

function namespaces(): Finding {
  const denied = namespacesDenied(['--user', '--map-root-user', '--net', '--pid', '--mount']);
  const base = { id: 'namespaces', what: 'user and network namespaces', needed: true };
  if (!denied) return { ...base, ok: true, why: 'users may create them' };
  return { ...base, ok: false, ...denied };
}

function tun(): Finding {
  const base = { id: 'tun', what: '/dev/net/tun', needed: true };
  if (!existsSync('/dev/net/tun')) {
    return { ...base, ok: false, why: 'there is no /dev/net/tun', next: 'sudo modprobe tun' };
  }
  try {
    accessSync('/dev/net/tun', constants.R_OK | constants.W_OK);
    return { ...base, ok: true, why: 'this user can open it' };
  } catch {
    const why = "this user can't open /dev/net/tun, so machines get no network interface";
    const next = 'sudo chmod 0666 /dev/net/tun (the default in most distributions)';
    return { ...base, ok: false, why, next };
  }
}

function nat(): Finding {
  const base = { id: 'nat', what: 'address translation in a namespace', needed: false };
  const nft = findProgram('nft');
  if (!nft) return { ...base, ok: false, why: 'unknown until kfs lab up has borrowed nft' };
  const rules =
    'add table ip t; add chain ip t c { type nat hook postrouting priority 100; }; add rule ip t c masquerade';
  const tried = execaSync(unshareProgram(), ['--user', '--map-root-user', '--net', nft, rules], {
    reject: false,
  });
  const ok = !tried.failed;
  const why = ok
    ? 'nftables can translate addresses'
    : `machines can't reach other networks: ${(tried.stderr || String(tried.originalMessage)).trim().split('\n')[0]}`;
  return { ...base, ok, why };
}

function way(): Finding {
  const base = { id: 'uplink', what: 'connection to other networks', needed: false };
  const { kind, why = `by ${kind}` } = chooseUplink();
  if (kind !== 'none') return { ...base, ok: true, why };
  return { ...base, ok: false, why, next: 'kfs lab up borrows what is missing from Debian' };
}

/** Machines that can't keep their memory there use the disk, which is slower. */
function sharedMemory(): Finding {
  const base = { id: 'memory', what: SHARED_MEMORY, needed: false };
  const problem = unusable(SHARED_MEMORY);
  if (problem) return { ...base, ok: false, why: `it ${problem}, so the machines keep their memory on disk` };
  const free = freeMib(SHARED_MEMORY);
  const machines = Math.floor(free / DEFAULTS.memory);
  const why = `${(free / 1024).toFixed(1)} GiB free, which holds the memory of ${count(machines, 'machine')} (others use the disk)`;
  if (machines > 0) return { ...base, ok: true, why };
  // Shared memory can't be written back to a disk, so it should stay within half of the computer's memory.
  const helps = totalmem() / 2 >= DEFAULTS.memory * 2 ** 20;
  return {
    ...base,
    ok: false,
    why,
    ...(helps && { next: `sudo mount -o remount,size=50% ${SHARED_MEMORY}` }),
  };
}

/** One for each page of 1 GiB. With all optional chapters, an API server has had more than 80,000. */
const ENOUGH_MAPPINGS = 262_144;

/** A program that needs more must map all its pages again and again: `uml/host-mappings.patch`. */
export function mappings(limit = Number(textOf('/proc/sys/vm/max_map_count'))): Finding {
  const base = { id: 'mappings', what: 'vm.max_map_count', needed: false };
  if (!limit) return { ...base, ok: false, why: "unknown, because this host doesn't show it" };
  if (limit >= ENOUGH_MAPPINGS) return { ...base, ok: true, why: `${limit}, which is enough` };
  const why = `${limit}, which slows the API server down in a lab with many optional chapters`;
  return { ...base, ok: false, why, next: `sudo sysctl vm.max_map_count=${ENOUGH_MAPPINGS}` };
}

function kvm(): Finding {
  const closed = kvmClosed();
  const why = closed ?? 'this user can open it (the lab tests KVM when you first use QEMU)';
  return { id: 'kvm', what: 'KVM', ok: !closed, needed: false, why };
}

function programs(): Finding {
  const missing = missingPackages(hostPackages());
  const base = { id: 'packages', what: 'programs', needed: false };
  if (missing.length === 0) return { ...base, ok: true, why: 'all installed' };
  const names = missing.map(item => item.package).join(', ');
  const why = `missing: ${names} (\`up\` installs them if sudo needs no password)`;
  return { ...base, ok: false, why, next: installLine(missing) };
}
