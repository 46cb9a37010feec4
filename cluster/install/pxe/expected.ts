/** Who may start from the network now. */
import { MAC } from './scripts.ts';

export interface Expected {
  /** MAC addresses. */
  macs: string[];
  /** Set while unknown machines are welcome: those that are known, and aren't expected. */
  known?: string[];
}

export const isExpected = ({ macs, known }: Expected, mac: string): boolean =>
  macs.includes(mac) || (known !== undefined && !known.includes(mac));

/** Lines for dnsmasq. One with a whole address counts more than the one for all. */
export function expectedHosts({ macs, known }: Expected): string[] {
  const silent = (known ?? []).filter(mac => !macs.includes(mac));
  const hosts = (list: string[], tag: string) =>
    list.filter(mac => MAC.test(mac)).map(mac => `dhcp-host=${mac},set:${tag}`);
  const all = known ? ['dhcp-host=*:*:*:*:*:*,set:expected'] : [];
  return [...hosts(macs, 'expected'), ...hosts(silent, 'silent'), ...all];
}
