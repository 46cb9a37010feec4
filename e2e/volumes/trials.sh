#!/bin/bash
# trials.sh NAME: one trial of the class block on one machine.
. "${0%/*}/cluster.sh"

# Starts a writer that doesn't depend on kubectl's connection, and leaves its digest in /data/done.
write() {
  here exec writer -- sh -c "rm -f /data/done
    (dd if=/dev/urandom bs=1M count=$1 | tee /data/file | sha256sum > /data/sum &&
      sync /data/file && mv /data/sum /data/done) > /dev/null 2>&1 &"
}

is_intact() {
  within 900 here exec writer -- test -e /data/done
  at "$KFS_FIRST" sudo sysctl --quiet vm.drop_caches=3
  here exec writer -- sh -c 'sha256sum < /data/file | grep -xFf /data/done > /dev/null'
}

with_writer() {
  fresh_namespace
  { claim data block 2Gi; pod writer toolbox:1.37.0 48Mi data; } | start writer
}

little_memory() {
  with_writer
  write 1000
  is_intact
}

is_full() { ceph health detail | grep OSD_FULL; }

# Ceph ignores a ratio that is below the one before it.
ratios() { printf 'osd set-%s-ratio %s\n' nearfull "$1" backfillfull "$2" full "$3" | ceph; }

full_pool() {
  with_writer
  claim spare block 64Mi | here create --filename=-
  here wait pvc/spare --for=jsonpath='{.status.phase}'=Bound --timeout=2m
  spare=$(here get pvc spare --output=jsonpath='{.spec.volumeName}')
  trap 'ratios 0.85 0.9 0.95' EXIT
  soon=$(ceph df --format=json | jq '.stats | (.total_used_raw_bytes + 5e7) / .total_bytes')
  ratios "$soon" "$soon" "$soon"
  write 300
  within 120 is_full
  here delete pvc spare
  kubectl wait "pv/$spare" --for=delete --timeout=2m
  sleep 20
  is_full
  test "$(here exec writer -- sh -c 'test -e /data/done || echo waits')" = waits
  ceph osd set-full-ratio 0.95
  is_intact
}

shutdown() {
  with_writer
  write 20
  is_intact
  here exec writer -- sh -c '(while :; do dd if=/dev/zero of=/data/busy bs=1M count=50; done) > /dev/null 2>&1 &'
  boot=$(at "$KFS_FIRST" cat /proc/sys/kernel/random/boot_id)
  # As after Ctrl-Alt-Del, nothing tells the kubelet.
  at "$KFS_FIRST" sudo systemctl start --no-block --job-mode=replace-irreversibly reboot.target || true
  within 600 at "$KFS_FIRST" grep --invert-match "$boot" /proc/sys/kernel/random/boot_id
  log=$(at "$KFS_FIRST" sudo journalctl --boot=-1 --unit=csi-rbd-volumes.service)
  grep 'Deactivated successfully' <<< "$log" || { echo "$log"; false; }
  is_intact
}

move() {
  fresh_namespace
  { claim data shared 16Mi; pod writer toolbox:1.37.0 48Mi data; } | start writer
  write 14
  is_intact
  { move-claim volumes data 2>&1 || true; } | grep 'stop the application first'
  here delete pod writer
  { move-claim volumes data 2>&1 || true; } | grep 'has its old volume again'
  # The command is interrupted ever later, until it gets to its end.
  seconds=2
  until timeout "$seconds" move-claim volumes data 64Mi > /dev/null; do
    test $? = 124
    seconds=$((seconds + 3))
  done
  pod writer toolbox:1.37.0 48Mi data | start writer
  here get pvc data --output=jsonpath='{.spec.storageClassName}' | grep --line-regexp block
  is_intact
}

figures() {
  with_software databases
  fresh_namespace
  for n in 1 2 3 4 5; do
    begun=$(date +%s%N)
    { claim "data-$n" block 1Gi; pod "pod-$n" toolbox:1.37.0 48Mi "data-$n"; } | start "pod-$n"
    echo "$((($(date +%s%N) - begun) / 1000000))"
  done | sort --numeric-sort | paste --serial --delimiters=' ' | sed 's/.*/from claim to running pod: & ms/'
  at "$KFS_FIRST" 'for id in $(pgrep "^(csi-|snapshot-contro)"); do cat "/proc/$id/status"; done' |
    awk '$1 == "Name:" { name = $2 } $1 == "RssAnon:" { own = $2 }
      $1 == "RssFile:" { printf "%s: %d MiB of its own, and %d of its program\n", name, own / 1024, $2 / 1024 }'
  for place in block shared disk; do
    if test "$place" = disk; then pod disk databases:1.0.0 512Mi; else
      claim "$place" "$place" 1Gi
      pod "$place" databases:1.0.0 512Mi "$place"
    fi | start "$place"
    here exec "$place" -- sh -ec 'export PATH=/usr/lib/postgresql/17/bin:$PATH PGDATA=/data/pg PGHOST=/data PGDATABASE=postgres
      { initdb; pg_ctl start --options="-k /data" --log=/data/log; pgbench --initialize --scale=2; } > /dev/null 2>&1
      pgbench --client=4 --time=30 2> /dev/null | grep -F "tps ="; pg_ctl stop > /dev/null' |
      awk -v place="$place" '{ printf "pgbench on %s: %d transactions a second\n", place, $3 }'
  done
}

case $1 in
  killed | superblock | generations) at "$KFS_FIRST" sudo python3 - "$1" < "${0%/*}/on-node.py" ;;
  little_memory | full_pool | shutdown | move | figures)
    "$1"
    kubectl delete namespace volumes > /dev/null
    ;;
  *) echo "no trial $1" >&2; exit 2 ;;
esac
