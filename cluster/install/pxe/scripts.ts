/**
 * What the two boot loaders are told, as texts. Each first asks our server whether its machine is expected, and leaves
 * if it isn't: then the firmware goes on to the next entry of its list, which is the disk. So nothing happens to a
 * machine that is sent here by a router that sends everybody.
 *
 * Addresses, ports and MAC addresses are the only values, and they are checked: GRUB and iPXE would carry out others.
 */
import { isIPv4 } from 'node:net';
import { KfsError } from '../../../base/errors.ts';

/** Where the files are served over HTTP. */
export interface BootServer {
  address: string;
  port: number;
}

export const MAC = /^([0-9a-f]{2}:){5}[0-9a-f]{2}$/;

/** `10.77.0.2:8081` */
export function authority({ address, port }: BootServer): string {
  if (isIPv4(address) && Number.isInteger(port) && port > 0 && port < 65_536) return `${address}:${port}`;
  throw new KfsError('plan-invalid', `${address}:${port} isn't an IPv4 address with a port`, {
    next: 'correct network.workstation in the plan',
  });
}

/** Folder of the server for one machine; the loaders put the address of their own card in. */
const folderFor = (place: BootServer, mac: string): string => `${authority(place)}/expected/${mac}`;

// biome-ignore-start lint/suspicious/noTemplateCurlyInString: variables of iPXE
/** For iPXE on a machine without UEFI. */
export const ipxeFirst = (place: BootServer): string => `#!ipxe
echo Kubernetes From Scratch: asking whether \${netX/mac} is expected
chain http://${folderFor(place, '${netX/mac}')}/start.ipxe || exit 1
`;
// biome-ignore-end lint/suspicious/noTemplateCurlyInString: variables of iPXE

/** For Debian's signed GRUB, which looks for it in this place. */
export const GRUB_FIRST_PATH = 'grub/grub.cfg';
export const grubFirst = (
  place: BootServer,
): string => `echo "Kubernetes From Scratch: asking whether $net_default_mac is expected"
source (http,${folderFor(place, '$net_default_mac').replace('/', ')/')}/grub.cfg
exit 1
`;

/** For a machine that is expected. */
export const ipxeStart = (place: BootServer, mac: string, args: string): string => `#!ipxe
kernel http://${folderFor(place, mac)}/vmlinuz initrd=initrd ${args} || exit 1
initrd http://${folderFor(place, mac)}/initrd || exit 1
boot || exit 1
`;

export function grubStart(place: BootServer, mac: string, args: string): string {
  const folder = `(http,${folderFor(place, mac).replace('/', ')/')}`;
  return `echo "Loading the installer"
linux ${folder}/vmlinuz ${args}
initrd ${folder}/initrd
boot
`;
}
