/**
 * What may leave the lab. When a machine lacks a route, its packets for pods and Services arrive at the router. They
 * must end there, because the same addresses may be in use on the host's network.
 */
import type { LabPlan } from '../spec.ts';
import { UPLINK_DEVICE, UPLINK_DNS } from './uplink.ts';

const NOT_PUBLIC = [
  '0.0.0.0/8', // this network
  '10.0.0.0/8', // private
  '100.64.0.0/10', // carrier-grade NAT, and some VPNs
  '127.0.0.0/8', // loopback
  '169.254.0.0/16', // link-local
  '172.16.0.0/12', // private
  '192.0.0.0/24', // protocol assignments
  '192.0.2.0/24', // documentation
  '192.168.0.0/16', // private
  '198.18.0.0/15', // benchmarks
  '198.51.100.0/24', // documentation
  '203.0.113.0/24', // documentation
  '224.0.0.0/3', // multicast, reserved, and broadcast
];

/**
 * Input of `nft -f -`, which replaces former rules in one transaction. The lab has no IPv6, but pasta gives the
 * namespace the host's routes for it. The chain `in` is for pasta too: it emits segments without flags, which
 * connection tracking calls invalid, and which the namespace would answer with a reset.
 */
export function firewallRules({ network, clusterRanges = [] }: LabPlan): string {
  return `table ip kfs_lab
delete table ip kfs_lab
table ip kfs_lab {
  chain out {
    type nat hook postrouting priority srcnat
    ip saddr ${network.subnet} ip daddr != ${network.subnet} masquerade
  }
  chain in {
    type filter hook input priority filter
    ct state invalid drop
  }
}
table inet kfs_egress
delete table inet kfs_egress
table inet kfs_egress {
  chain only_public {
    meta nfproto ipv6 counter drop
    ${[...clusterRanges, ...NOT_PUBLIC].map(range => `ip daddr ${range} counter drop`).join('\n    ')}
  }
  chain from_machines {
    type filter hook forward priority filter
    oifname "${UPLINK_DEVICE}" jump only_public
    oifname "${UPLINK_DEVICE}" ip saddr != ${network.subnet} counter drop
  }
  chain from_programs {
    type filter hook output priority filter
    ip daddr ${UPLINK_DNS} meta l4proto { tcp, udp } th dport 53 accept
    oifname "${UPLINK_DEVICE}" jump only_public
  }
}
`;
}
