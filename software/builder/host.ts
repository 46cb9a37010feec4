/** What the host itself must have, because it can't be borrowed. One list, so that a reader gets one line to paste. */
import type { HostPackage } from '../../base/host-packages.ts';

export const hostPackages = (): HostPackage[] => [
  { package: 'openssh-client', why: 'reaches the machines', probe: 'ssh' },
  ...builderPackages(),
];

export const builderPackages = (): HostPackage[] => [
  ...['unshare', 'nsenter', 'setpriv', 'flock'].map(probe => ({
    package: 'util-linux',
    why: `has ${probe}`,
    probe,
  })),
  { package: 'mount', why: 'shows directories to the builder', probe: 'mount' },
  ...(process.getuid?.() === 0
    ? []
    : [{ package: 'uidmap', why: 'gives the builder its own users', probe: 'newuidmap' }]),
];
