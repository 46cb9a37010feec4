about: The program with which a machine mounts a directory of a NAS, without the services of Debian's package.
version: 2.8.3
licence: GPL-2.0-only
home: https://linux-nfs.org
optional: true
debian:
  package: nfs-common
  version: 1:2.8.3-1
  files:
    mount.nfs: /usr/sbin/mount.nfs
