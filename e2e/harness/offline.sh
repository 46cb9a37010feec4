#!/bin/sh
# offline.sh REPORT COMMAND…: for a new network namespace. Runs the command, and then writes to REPORT the addresses and
# ports beyond the loopback network to which it sent packets. Questions to a name server are refused, but not listed.
set -eu
report=$1
shift
ip link set lo up
ip route add default dev lo src 127.0.0.1
nft --file - <<'RULES'
table ip offline {
  set strays { type ipv4_addr . inet_service; flags dynamic; }
  chain output {
    type filter hook output priority 0;
    ip daddr 127.0.0.0/8 accept
    icmp type destination-unreachable accept
    th dport != 53 add @strays { ip daddr . th dport }
    reject
  }
}
RULES
"$@" &
trap 'kill "$!"; wait "$!"; exit 143' TERM INT
status=0
wait "$!" || status=$?
nft list set ip offline strays > "$report"
exit "$status"
