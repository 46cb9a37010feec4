#!/bin/bash
# databases.sh start | FAULT: a fault hits the machine of two databases, while a client outside the cluster commits.
. "${0%/*}/cluster.sh"
acknowledged=$KFS_STATE/work/acknowledged
field() { here get pod databases-0 --request-timeout=10s --output=jsonpath="{.$1}"; }
inside() { here exec databases-0 --container=clients -- "$@"; }
answered_after() { awk -v time="$1" '$1 > time { seen[$2] } END { exit length(seen) < 2 }' "$acknowledged"; }
answers() { within "$1" answered_after "$(($(date +%s) + 3))"; }

start_client() {
  touch "$acknowledged.wanted"
  # shellcheck disable=SC2016,SC2086
  kfs lab exec -- bash -c 'wanted=$1; shift; while test -e "$wanted"; do
    for address; do
      curl --silent --connect-timeout 1 --max-time 5 "http://$address:30090/cgi-bin/commit?$(date +%s%3N)" |
        while read -r line; do echo "$(date +%s) $line"; done
      sleep 0.5
    done
  done' client "$acknowledged.wanted" $KFS_NODE_ADDRESSES >> "$acknowledged" &
  trap 'rm "$acknowledged.wanted"; wait' EXIT
}

is_recovered() {
  kubectl wait nodes --all --for=condition=Ready --timeout=5s --request-timeout=20s &&
    ceph --connect-timeout=10 status --format=json | jq --exit-status '.osdmap.num_up_osds == .osdmap.num_osds and
      all(.pgmap.pgs_by_state[]; .state_name | startswith("active+clean"))' &&
    for node in $KFS_NODE_MACHINES; do at "$node" sudo timeout 20 sh -eu /etc/kfs/status.d/volumes.sh || return; done
}

# all_stored DATABASE COMMAND…: the command must print every number that the database had acknowledged before.
all_stored() {
  local wanted stored lost
  wanted=$(awk -v database="$1" '$2 == database { print $3 }' "$acknowledged" | sort)
  stored=$(inside "${@:2}" 'select n from commits' | sort)
  echo "$1 has acknowledged $(wc --lines <<< "$wanted") commits"
  lost=$(comm -23 <(echo "$wanted") <(echo "$stored"))
  test -z "$lost" || { echo "$1 has lost: $lost"; false; }
}

judge() {
  within 900 is_recovered
  answers 600
  awk -v begun="$begun" '$2 == "postgres" { if ($1 >= begun && $1 - last > pause) pause = $1 - last; last = $1 }
    END { print "the longest pause was " pause " s" }' "$acknowledged"
  echo "the pod was on $machine, and is on $(field spec.nodeName)"
  all_stored postgres psql --tuples-only --no-align --command
  all_stored sqlite sqlite3 -cmd '.timeout 9000' /sqlite/db
  inside pg_amcheck --install-missing --heapallindexed
  inside psql --tuples-only --no-align --command='select (select sum(abalance) from pgbench_accounts) =
    (select sum(delta) from pgbench_history)' | grep --line-regexp t > /dev/null
  inside sqlite3 -cmd '.timeout 9000' /sqlite/db 'pragma integrity_check' | grep --line-regexp ok > /dev/null
}

# away COMMAND OFF ON: the machine stays away until the databases answer from another.
away() {
  kfs lab "$1" "$machine" "$2"
  answers 600
  kfs lab "$1" "$machine" "$3"
}

move_to_machine() {
  # shellcheck disable=SC2086
  kubectl cordon $KFS_NODE_MACHINES > /dev/null && kubectl uncordon "$machine" > /dev/null
  begun=$(date +%s)
  here delete pod databases-0 > /dev/null
  answers 600
  # shellcheck disable=SC2086
  kubectl uncordon $KFS_NODE_MACHINES > /dev/null
  test "$(field spec.nodeName)" = "$machine"
}

# The machine that was locked out must be able to have the volumes again.
there_and_back() {
  away cable out in
  judge
  move_to_machine
}

# The last machine dies with the volumes mounted, and leaves the cluster at once.
take_out() {
  machine=${KFS_NODE_MACHINES##* }
  within 900 is_recovered
  move_to_machine
  begun=$(date +%s)
  kfs lab power "$machine" cut
  kfs plan remove "$machine"
  KFS_NODE_MACHINES=${KFS_NODE_MACHINES% *}
}

stop_kubelet() {
  uid=$(field metadata.uid)
  at "$machine" sudo systemctl stop kubelet.service
  within 200 here wait pod/databases-0 --for=jsonpath='{.metadata.deletionTimestamp}' --timeout=1s
  sleep 40
  test "$(field metadata.uid)" = "$uid"
  here get pod databases-0 --no-headers
  kubectl logs --namespace=storage "$(kubectl get pods --namespace=storage --selector=app=release \
    --field-selector="spec.nodeName!=$machine" --output=name | sed -n 1p)" |
    grep "volumes/databases-0 stays.*in use on $machine" | tail --lines=1
  at "$machine" sudo systemctl start kubelet.service
}

restart_switch() {
  # shellcheck disable=SC2086
  kfs lab cable $KFS_NODE_MACHINES out
  sleep 90
  for node in $KFS_NODE_MACHINES; do
    kfs lab cable "$node" in
    sleep 15
  done
}

if test "$1" = start; then
  with_software databases
  fresh_namespace
  : > "$acknowledged"
  sed "s/REGISTRY/$registry/" "${0%/*}/databases.yaml" | here apply --filename=- > /dev/null
fi
start_client
answers 600
machine=$(field spec.nodeName)
begun=$(date +%s)
case $1 in
  start) sleep 10 ;;
  cut) away power cut on ;;
  cable) there_and_back ;;
  freeze) away power freeze thaw ;;
  kubelet) stop_kubelet ;;
  switch) restart_switch ;;
  removal) take_out ;;
  *) echo "no fault $1" >&2; exit 2 ;;
esac
judge
