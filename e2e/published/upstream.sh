#!/bin/bash
# upstream.sh BINARIES OUT: lays binaries out as their projects publish them. BINARIES has a folder for each component.
# Each paragraph follows the named files of that project. After a new version, compare them again.
set -euo pipefail
from=$1 out=$2
pack() { tar --create --dereference --use-compress-program='gzip -1' --file="$1" --directory="$2" "${@:3}"; }
enter() { mkdir -p "$out/$1" && cd "$out/$1"; }
bare() { sha256sum "$1" | cut --characters=-64; }
release() { enter "github.com/$1/releases/download/v$2"; }

# kubernetes/release, WriteChecksums in pkg/release/release.go: the bare digest, without a newline.
enter "dl.k8s.io/release/v$KFS_VERSION_KUBERNETES/bin/linux/amd64"
for file in "$from"/kubernetes/*; do
  ln "$file" .
  printf %s "$(bare "$file")" >"${file##*/}.sha256"
done

# scripts/build-binary.sh and scripts/release.sh: a folder in the archive, and one list for all archives.
release etcd-io/etcd "$KFS_VERSION_ETCD"
name=etcd-v$KFS_VERSION_ETCD
pack "$name-linux-amd64.tar.gz" "$from" etcd --transform="s,^etcd,$name-linux-amd64,"
for other in darwin-amd64.zip linux-arm64.tar.gz; do echo "$other" >"$name-$other"; done
sha256sum etcd-* >SHA256SUMS

# Makefile, the target static-release.
release containerd/containerd "$KFS_VERSION_CONTAINERD"
name=containerd-static-$KFS_VERSION_CONTAINERD-linux-amd64.tar.gz
pack "$name" "$from" containerd --transform='s,^containerd,bin,'
sha256sum "$name" >"$name.sha256sum"

# .github/workflows/release.yaml
release containernetworking/plugins "$KFS_VERSION_CNI"
name=cni-plugins-linux-amd64-v$KFS_VERSION_CNI.tgz
pack "$name" "$from/cni-plugins" .
sha256sum "$name" >"$name.sha256"

# Makefile.release and .github/workflows/release.yml
release coredns/coredns "$KFS_VERSION_COREDNS"
name=coredns_${KFS_VERSION_COREDNS}_linux_amd64.tgz
pack "$name" "$from/coredns" coredns
sha256sum "$name" >"$name.sha256"

# Dockerfile, the stage releaser: the bare digest.
release distribution/distribution "$KFS_VERSION_REGISTRY"
name=registry_${KFS_VERSION_REGISTRY}_linux_amd64.tar.gz
pack "$name" "$from/registry" registry
bare "$name" >"$name.sha256"

# .goreleaser.yml: one list for all archives.
release google/go-containerregistry "$KFS_VERSION_CRANE"
pack go-containerregistry_Linux_x86_64.tar.gz "$from/crane" crane
for other in Darwin_x86_64 Linux_arm64; do echo "$other" >"go-containerregistry_$other.tar.gz"; done
sha256sum go-containerregistry_* >checksums.txt
