#!/bin/bash
# enter.sh ROOT SCRIPT [NAME=VALUE…], as root in new mount and process namespaces: runs the script as the user `reader`
# in ~/book. Everything ends with the script, or with the standard input.
set -euo pipefail
root=$1 script=$2
shift 2
test $$ = 1
mount --bind "$root" "$root"
mount -o remount,bind,suid,exec "$root"
cd "$root"
mount -t proc proc proc
mount --rbind /sys sys
mount -t tmpfs -o mode=755 tmpfs dev
mkdir dev/{net,pts,shm}
cp --archive /dev/{null,zero,full,random,urandom,tty,fd,stdin,stdout,stderr} dev/
mknod --mode=666 dev/net/tun c 10 200
mknod --mode=666 dev/ptmx c 5 2
mount -t devpts -o gid=5,mode=620 devpts dev/pts
mount -t tmpfs tmpfs dev/shm
# In a chroot, the kernel would refuse user namespaces.
pivot_root . mnt
export PATH=/usr/sbin:/usr/bin
hash -r
umount --lazy /mnt
cd /home/reader/book
env --ignore-environment --default-signal HOME=/home/reader USER=reader LOGNAME=reader SHELL=/bin/bash LANG=C.UTF-8 \
  PATH=/usr/local/bin:/usr/bin:/bin "$@" setpriv --reuid=reader --regid=reader --init-groups bash -ec "$script" </dev/null &
cat <&0 >/dev/null &
wait -n
