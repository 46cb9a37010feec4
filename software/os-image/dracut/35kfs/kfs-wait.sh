#!/bin/bash
# wait_for SECONDS WHAT COMMAND...: until the command succeeds. Tells `say` every ten seconds what is missing.
# A RAID controller starts its disks one by one, and a switch may test a port for a minute before it forwards anything.
wait_for() {
  local end=$((SECONDS + $1)) next=$((SECONDS + 3))
  until "${@:3}"; do
    ((SECONDS < end)) || return 1
    if ((SECONDS >= next)); then
      say "waiting for $2 ($((end - SECONDS)) s left)"
      next=$((SECONDS + 10))
    fi
    sleep 0.5
  done
}

is_online() { /usr/lib/systemd/systemd-networkd-wait-online --any --ipv4 --timeout=5 &>/dev/null; }

wait_for_network() {
  systemctl start systemd-networkd.service
  wait_for 180 "a link, and an address from the router" is_online
}
