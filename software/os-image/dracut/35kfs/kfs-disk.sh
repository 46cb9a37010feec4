#!/bin/bash
# kfs-disk: which disk is meant, and may it be erased? Functions of kfs-install, which has `machine`, the machine's name
# in the plan, and `config`, the file of its config.

# The sizes that make a disk usable. The report, the plan, and zero touch read the same file.
limit() { jq --exit-status ".$1" "${BASH_SOURCE[0]%/*}/disk-limits.json"; }

# The disks that can be written to, except the report stick and card readers without a card.
own_disks() {
  local disk
  for disk in $(lsblk --nodeps --noheadings --paths --output NAME,TYPE,RO | awk '$2 == "disk" && $3 == 0 { print $1 }'); do
    if [[ -z $(partition_of "$disk" KFS-REPORT) ]] && blockdev --getsz "$disk" &>/dev/null; then echo "$disk"; fi
  done
}

# Every disk with what tells it from the others, for whoever has to correct the plan.
list_disks() {
  lsblk --nodeps --noheadings --paths --output NAME,SIZE,MODEL,SERIAL | sed 's/^/  /'
  if grep --quiet --no-messages '^0x0104' /sys/bus/pci/devices/*/class || dmesg | grep --quiet 'remapped NVMe'; then
    echo "  A controller is in RAID mode and may hide disks: choose AHCI in the firmware's settings, or HBA mode in a server's."
  fi
}

# One disk with its partitions, and the names that stay its own when disks change places.
describe_disk() {
  local name
  lsblk --paths --output NAME,SIZE,MODEL,SERIAL,FSTYPE,LABEL,PARTLABEL "$1" | sed 's/^/  /'
  for name in /dev/disk/by-id/* /dev/disk/by-serial/*; do
    if [[ $name -ef $1 ]]; then echo "  $name"; fi
  done
}

# The name with the serial number is the disk's own, unless another disk has the same number, as cheap ones may. The
# next best name is that of its port. The kernel's name comes last, because it can change at each boot.
permanent_name() {
  local name names=() serials=(lsblk --nodeps --noheadings --raw --output "RO,SERIAL")
  if (($("${serials[@]}" | grep --count --line-regexp --fixed-strings -- "$("${serials[@]}" "$1")") == 1)); then
    names=(/dev/disk/by-serial/*)
  fi
  for name in "${names[@]}" "/dev/disk/by-path/$(udevadm info --query=property --property=ID_PATH --value "$1")"; do
    if [[ $name -ef $1 && $name != *[^A-Za-z0-9/_.:+@#=-]* ]]; then echo "$name" && return; fi
  done
  echo "$1"
}

# No signature of anything, and nothing in the first MiB either: data may be encrypted without a sign of it.
is_empty() { [[ -z $(wipefs --noheadings "$1") ]] && cmp --silent --bytes=1048576 "$1" /dev/zero; }

# The partition of a disk that has this label.
partition_of() {
  lsblk --noheadings --raw --paths --output NAME,PARTLABEL "$1" | awk -v label="$2" '$2 == label { print $1; exit }'
}

# The kernel refuses to read a new partition table while udev examines a partition of the old one. sgdisk only warns.
reread_partitions() { udevadm settle && blockdev --rereadpt "$1" && udevadm settle; }

# Whether the disk holds this machine, of this cluster: its name, and the root CA that its config brings. An image that
# was written and has never started has neither, and nothing that could be lost.
is_this_machine() {
  local root status=1
  root=$(partition_of "$1" root)
  [[ -n $root && -n $(partition_of "$1" bios) && -n $(partition_of "$1" ESP) ]] || return 1
  mkdir -p /run/old
  mount -t ext4 -o ro,noload "$root" /run/old || return 1
  if [[ ! -e /run/old/etc/hostname && -f /run/old/usr/lib/systemd/system/kfs-first-boot-complete.service ]]; then
    status=0
  elif [[ $(cat /run/old/etc/hostname) == "$machine" ]]; then
    if [[ -z $(root_ca) ]] || root_ca | cmp --silent - /run/old/usr/local/share/ca-certificates/*-root.crt; then status=0; fi
  fi
  umount /run/old
  return $status
}

# Whether the disk holds the data of any cluster: it's the system disk of a machine, or a disk of Ceph. LVM keeps the
# tags of an OSD as text at the beginning of the disk.
holds_cluster() {
  [[ -n $(partition_of "$1" etcd)$(partition_of "$1" monitor)$(partition_of "$1" osd) ]] ||
    { [[ $(wipefs --noheadings "$1") == *LVM2_member* ]] &&
      grep --quiet --text --fixed-strings ceph.osd_fsid= <(head --bytes=1048576 "$1"); }
}

# The root CA that the config brings, if it brings one.
root_ca() {
  jq --raw-output '.storage.files[]? | select(.path | endswith("-root.crt")).contents.source' "$config" |
    sed 's/^data:;base64,//' | base64 --decode
}

# The sector at which Ceph's partition begins on a disk of so many bytes. 12 GiB at the front and 7 at the end are the
# system's. Containers get a fifth of the rest, and at least 8 GiB. A later installation must arrive at the same number.
osd_start() {
  local rest=$((($1 >> 30) - 19))
  (($1 >> 30 >= $(limit sharedGiB))) && echo $(((12 + (rest > 40 ? rest / 5 : 8)) << 21))
}

# Whether the disk has no partition of Ceph, or one that begins at this sector.
spares_osd() {
  local part start
  part=$(partition_of "$1" osd)
  if [[ -n $part ]]; then start=$(<"/sys/class/block/${part##*/}/start"); else start=$(marked_osd "$1"); fi
  [[ -z $start || $start == "$2" ]]
}

# An installation that is cut short leaves no partition table. Two lines in the last sector tell the next one whose etcd
# lies on the disk, and where Ceph's partition begins; the copy of the new partition table takes their place.
last_sector() { echo $(($(blockdev --getsz "$1") - 1)); }
own_mark() { echo "kfs-install keeps $machine $(root_ca | sha256sum | cut -d' ' -f1)"; }
read_mark() { dd if="$1" bs=512 skip="$(last_sector "$1")" status=none | tr -d '\0'; }
has_mark() { [[ $(read_mark "$1" | sed -n 1p) == "$(own_mark)" ]]; }
marked_osd() { if has_mark "$1"; then read_mark "$1" | sed -n 2p; fi; }
write_mark() { dd of="$1" bs=512 seek="$(last_sector "$1")" conv=notrunc,fsync status=none <<<"$(own_mark && echo "$2")"; }

# Takes every signature away, so that nothing of what was there is found again.
forget_disk() {
  local part
  for part in $(lsblk --noheadings --raw --paths --output NAME "$1" | sed 1d); do
    wipefs --all --force --quiet "$part" || true
  done
  wipefs --all --force --quiet "$1"
}
