/** Debian packages that a lab needs on this host, and why. */
import { ensurePackages, type HostPackage, missingPackages } from '../base/host-packages.ts';
import type { Report } from '../software/builder/cache.ts';

/** What a lab uses besides util-linux, bash and OpenSSH. */
export function hostPackages(): HostPackage[] {
  return [
    { package: 'iproute2', why: "sets up the lab's network", probe: 'ip' },
    { package: 'dnsmasq-base', why: "the lab's router, for leases and names", probe: 'dnsmasq' },
    {
      package: 'nftables',
      why: "translates the machines' addresses for other networks",
      probe: 'nft',
      optional: true,
    },
    {
      package: 'slirp4netns',
      why: "connects the lab's machines to other networks",
      probe: 'slirp4netns',
      optional: true,
    },
    { package: 'netcat-openbsd', why: 'connects ssh to the lab', probe: 'nc.openbsd' },
    { package: 'openssh-client', why: 'reaches the machines', probe: 'ssh' },
    { package: 'mtools', why: 'reads the boot loader entries for machines without firmware', probe: 'mtype' },
  ];
}

/** Installs them. Without the optional ones the lab works, only its machines do not reach the outside. */
export async function ensurePrograms(report: Report): Promise<void> {
  const say = (text: string) => report({ phase: 'packages', done: 0, total: 1, text });
  await ensurePackages(hostPackages(), say).catch((error: Error) => {
    if (missingPackages(hostPackages()).some(item => !item.optional)) throw error;
    say(`continuing without these packages: ${error.message}`);
  });
}
