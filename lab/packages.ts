/** The programs that a lab needs on this host. */
import { ensurePackages } from '../base/host-packages.ts';
import type { Report } from '../software/builder/cache.ts';
import { hostPackages } from '../software/builder/host.ts';
import { borrowTools, lackingTools } from '../software/builder/tools.ts';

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

/** Without these, the lab works, but its machines don't reach other networks. */
const WAY_OUT = ['nft', 'slirp4netns'];

export async function ensurePrograms(report: Report, signal?: AbortSignal): Promise<void> {
  await ensurePackages(hostPackages(), text => report({ phase: 'packages', done: 0, total: 1, text }));
  await borrowTools(LAB_TOOLS, report, signal).catch(async (error: Error) => {
    if (signal?.aborted || (await lackingTools(LAB_TOOLS)).some(name => !WAY_OUT.includes(name))) throw error;
    report({ phase: 'packages', done: 0, total: 1, text: `continuing without an uplink: ${error.message}` });
  });
}
