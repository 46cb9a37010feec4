/** The programs that a lab needs on this host. */
import { ensurePackages } from '../base/host-packages.ts';
import type { Report } from '../software/builder/cache.ts';
import { hostPackages } from '../software/builder/host.ts';
import { borrowTools } from '../software/builder/tools.ts';

/** For the network, its router and its way out, for ssh's way in, and for the boot loader's entries. */
export const LAB_TOOLS = [
  'ip',
  'dnsmasq',
  'nft',
  'slirp4netns',
  'nc.openbsd',
  'mcopy',
  'mdir',
  'mren',
  'mtype',
];

export async function ensurePrograms(report: Report, signal?: AbortSignal): Promise<void> {
  await ensurePackages(hostPackages(), text => report({ phase: 'packages', done: 0, total: 1, text }));
  await borrowTools(LAB_TOOLS, report, signal);
}
