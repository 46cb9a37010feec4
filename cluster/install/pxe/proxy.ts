/**
 * dnsmasq's configuration, as texts: beside the router's DHCP server it tells machines from where to start, and gives no
 * addresses (proxyDHCP). It is silent to every machine that isn't expected. Silence means: start from your disk.
 *
 * Two processes: one is started again whenever somebody else is expected, the other goes on handing out boot loaders.
 * (dnsmasq could read a file of machines again, but when one of them has a tag, version 2.90 crashes over it.)
 */
import { isIPv4 } from 'node:net';
import { KfsError } from '../../../base/errors.ts';
import { type Expected, expectedHosts } from './expected.ts';
import { authority, type BootServer } from './scripts.ts';

export interface ProxyOptions extends BootServer {
  /** CIDR of the machines' network. */
  subnet: string;
}

/** Addresses and names are the router's business. */
const COMMON = ['port=0', 'no-hosts', 'no-resolv', 'log-facility=-', 'bind-interfaces'];

export function dhcpConfig(options: ProxyOptions, expected: Expected): string {
  const { address, subnet } = options;
  return text([
    ...[...COMMON, `listen-address=${address}`, `dhcp-range=${base(subnet)},proxy`, 'leasefile-ro'],
    ...['dhcp-ignore=tag:!expected', ...expectedHosts(expected)],
    // iPXE says so by option 175, and speaks HTTP.
    'dhcp-match=set:ipxe,175',
    `dhcp-boot=tag:ipxe,http://${authority(options)}/first.ipxe,,${address}`,
    `dhcp-boot=tag:!ipxe,undionly.kpxe,,${address}`,
    // Firmware with UEFI says 7, or 9 by an old mistake in the standard.
    ...['x86-64_EFI', 'BC_EFI'].map(
      kind => `pxe-service=tag:!ipxe,${kind},"Kubernetes From Scratch",shimx64.efi,${address}`,
    ),
  ]);
}

/** `loaders` is the folder of the boot loaders, with a name that needs no quotes. */
export const tftpConfig = ({ address }: BootServer, loaders: string): string =>
  text([...COMMON, `listen-address=${address}`, 'enable-tftp', `tftp-root=${loaders}`]);

const text = (lines: string[]): string => `${lines.join('\n')}\n`;

function base(subnet: string): string {
  const address = subnet.split('/')[0] ?? '';
  if (isIPv4(address)) return address;
  throw new KfsError('plan-invalid', `${subnet} isn't an IPv4 network`, {
    next: 'correct network.subnet in the plan',
  });
}
