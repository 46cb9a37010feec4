/** The $50 router, as texts: the bridge with its addresses, leases, and names. Pure functions. */
import ipaddr from 'ipaddr.js';
import type { LabMachine, LabNetwork } from '../spec.ts';

export const BRIDGE = 'br0';

/** Interface names have at most 15 characters, machine names more: so by number. */
export const tapName = (index: number): string => `tap${index}`;

/** Input of `ip -batch -`, run in the new network namespace. */
export function bridgeBatch(network: LabNetwork, machines: LabMachine[]): string {
  const length = network.subnet.split('/')[1];
  return [
    'link set lo up',
    `link add ${BRIDGE} type bridge stp_state 0 forward_delay 0`,
    `addr add ${network.router}/${length} dev ${BRIDGE}`,
    `addr add ${network.workstation}/${length} dev ${BRIDGE}`,
    `link set ${BRIDGE} up`,
    ...machines.map((_, index) => tapBatch(index)),
    '',
  ].join('\n');
}

/** The socket of one machine in the router's switch. */
export const tapBatch = (index: number): string =>
  `tuntap add ${tapName(index)} mode tap\nlink set ${tapName(index)} master ${BRIDGE} up`;

/**
 * dnsmasq.conf: static leases by MAC only, names of the machines, the router as gateway and name server. `leases` is
 * the file in which it keeps which of them are given.
 */
export function dnsmasqConfig(
  network: LabNetwork,
  machines: LabMachine[],
  upstream: string | undefined,
  leases: string,
  minutes?: number,
): string {
  const leaseLines = [
    `dhcp-range=${network.subnet.split('/')[0]},static,${netmask(network.subnet)},${minutes ? `${minutes}m` : '12h'}`,
    'dhcp-authoritative',
    `dhcp-leasefile=${leases}`,
    ...machines.map(({ name, mac, address }) => `dhcp-host=${mac},${name},${address}`),
    ...['router', 'dns-server', 'ntp-server'].map(option => `dhcp-option=option:${option},${network.router}`),
    'log-dhcp',
  ];
  return [
    `interface=${BRIDGE}`,
    'except-interface=lo',
    'bind-interfaces',
    `listen-address=${network.router}`,
    'no-resolv',
    'no-hosts',
    ...(upstream ? [`server=${upstream}`] : []),
    `domain=${network.domain}`,
    `local=/${network.domain}/`,
    'expand-hosts',
    ...(network.withoutLeases ? [] : leaseLines),
    ...machines.map(({ name, address }) => `host-record=${name}.${network.domain},${name},${address}`),
    `host-record=router.${network.domain},router,${network.router}`,
    `host-record=workstation.${network.domain},workstation,${network.workstation}`,
    ...Object.entries(network.hosts).map(([name, address]) => `host-record=${name},${address}`),
    '',
  ].join('\n');
}

/** Input of `nft -f -`. A router that is off gives no leases, names, time, or way out. The switch keeps working. */
export const routerPowerRules = ({ router }: LabNetwork, isOn: boolean): string => `table ip router_off
delete table ip router_off
${
  isOn
    ? ''
    : `table ip router_off {
  chain input {
    type filter hook input priority -1
    udp dport 67 drop
    iifname "${BRIDGE}" ip daddr ${router} meta l4proto { udp, icmp } drop
    iifname "${BRIDGE}" tcp dport 53 drop
  }
  chain forward { type filter hook forward priority -1; oifname != "${BRIDGE}" drop; }
}`
}
`;

/** `10.77.0.0/24` to `255.255.255.0`. */
export const netmask = (subnet: string): string =>
  ipaddr.IPv4.subnetMaskFromPrefixLength(Number(subnet.split('/')[1])).toString();
