#!/bin/sh
# sudo sh apparmor.sh: lets kfs create user namespaces on Ubuntu, and leaves the restriction on for other programs.
# The profile is for a copy of unshare that only root can change, and that only your group can start.
# To undo this, run `apparmor_parser --remove /etc/apparmor.d/kfs-unshare`, and delete both files.
set -eu
program=/usr/local/libexec/kfs/unshare
profile=/etc/apparmor.d/kfs-unshare
install -D -m 0750 -o root -g "${SUDO_GID:?run this script with sudo}" /usr/bin/unshare "$program"
cat >"$profile" <<PROFILE
abi <abi/4.0>,

profile kfs-unshare $program flags=(unconfined) {
  userns,
}
PROFILE
apparmor_parser --replace "$profile"
