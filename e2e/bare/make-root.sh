#!/bin/bash
# make-root.sh ROOT KIND ARCHIVE CHECKOUT PACKAGES [OPTION OF MMDEBSTRAP…], as root: a minimal system with the user
# `reader`, who has cloned CHECKOUT to ~/book. PACKAGES are those that the README names, with commas.
set -euo pipefail
root=$1 kind=$2 archive=$3 checkout=$4 packages=$5
shift 5
umask 022
case $kind in
  debian-13) release=trixie packages+=,sudo ;;
  debian-12) release=bookworm packages=git,nodejs,npm ;;
  foreign) release=trixie packages+=,rust-coreutils ;;
esac
unshare --mount mmdebstrap --mode=root --quiet --variant=minbase --include="$packages,passwd" \
  --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' "$@" "$release" "$root" "$archive"

# Only the way to the network is the host's.
cp --dereference --remove-destination /etc/hosts /etc/resolv.conf "$root/etc/"
for copy in etc/ssl/certs/ca-certificates.crt usr/local/share/ca-certificates/host.crt; do
  install -D -m 0644 /etc/ssl/certs/ca-certificates.crt "$root/$copy"
done
printf '#!/bin/sh\nexit 101\n' | install -m 0755 /dev/stdin "$root/usr/sbin/policy-rc.d"
tr --delete - </proc/sys/kernel/random/uuid >"$root/etc/machine-id"

chroot "$root" useradd --create-home --shell /bin/bash --password '*' reader
git -c safe.directory='*' clone --quiet --no-local "$checkout" "$root/home/reader/book"
install -d -m 0700 "$root"/home/reader/book/.kfs{,/lab}
: >"$root/home/reader/book/.kfs/lab/closed"
chroot "$root" chown --recursive reader: /home/reader

case $kind in
  debian-13) echo 'reader ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/reader" ;;
  foreign)
    # Nothing of Debian's package system, Ubuntu's coreutils, and none of the tools that others pack separately.
    chroot "$root" sh -ec '
      ln --symbolic /usr/lib/cargo/bin/coreutils/* /usr/local/bin/
      /usr/local/bin/install --version | grep --invert-match --quiet GNU
      rm -rf /usr/bin/apt* /usr/bin/dpkg* /usr/lib/apt /etc/apt /etc/dpkg /var/lib/apt /var/lib/dpkg
      rm -rf /usr/share/keyrings /etc/debian_version
      cd /usr/bin
      rm -f sqv perl* xz script openssl awk cmp diff tar'
    ;;
esac
