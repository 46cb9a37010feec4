#!/bin/bash
# sanity.sh REPORTS: csi-sanity against the first node's driver, with file systems and with raw devices.
. "${0%/*}/cluster.sh"
kfs software build csi-sanity > /dev/null
work=$(at "$KFS_FIRST" mktemp --directory --tmpdir=/var/tmp)
trap 'at "$KFS_FIRST" sudo rm --recursive --one-file-system "$work"' EXIT
at "$KFS_FIRST" install -m 0755 /dev/stdin "$work/csi-sanity" < "$KFS_STATE"/mirror/csi-sanity/*/amd64/csi-sanity
for access in mount block; do
  at "$KFS_FIRST" sudo "$work/csi-sanity" --ginkgo.json-report="$work/report" \
    --csi.endpoint=/var/lib/kubelet/plugins_registry/rbd.csi.kfs.sock \
    --csi.controllerendpoint=/run/csi-rbd/csi.sock --csi.mountdir="$work/pod" --csi.stagingdir="$work/staging" \
    --csi.testvolumeaccesstype="$access" --csi.testvolumesize=$((64 << 20)) > "$1/$access.log" 2>&1 || true
  at "$KFS_FIRST" sudo cat "$work/report" > "$1/$access.json"
done
