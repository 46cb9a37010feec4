#!/bin/sh
# wire.sh COMMAND…: runs it in a network of its own, as the workstation 10.77.0.2, with a cable to one other machine,
# 10.77.0.50, whose network namespace is that of the process $KFS_MACHINE_PID. Nothing of it is seen outside.
set -eu
ip link set lo up
ip link add wire type veth peer name card
unshare --net setpriv --pdeathsig KILL sleep infinity &
export KFS_MACHINE_PID=$!
trap 'kill "$KFS_MACHINE_PID"' EXIT
until [ "$(readlink "/proc/$KFS_MACHINE_PID/ns/net")" != "$(readlink /proc/self/ns/net)" ]; do sleep 0.02; done
ip link set card netns "$KFS_MACHINE_PID"
ip address add 10.77.0.2/24 dev wire
ip link set wire up
nsenter --target "$KFS_MACHINE_PID" --net sh -euc '
  ip address add 10.77.0.50/24 dev card
  ip link set card up
  ip route add 255.255.255.255 dev card
'
"$@"
