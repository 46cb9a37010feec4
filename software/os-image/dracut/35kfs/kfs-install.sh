#!/bin/bash
# kfs-install: writes the image to the machine's disk and leaves it the machine's own config. Runs in an initial RAM
# disk. Both come from a stick labelled KFS-STICK, which holds os.raw.zst, its .sha256, and machines/<mac>.{job,ign};
# or, with kfs.install=https://… among the kernel's arguments, from the workstation.
#
# Only a disk that is empty, that holds this very machine, or that the plan allows to erase is touched, and never one
# with a cluster's other data. Nothing becomes bootable before its digest is proven: the partition table is written last.
set -euo pipefail
source /usr/lib/kfs/kfs-disk.sh
source /usr/lib/kfs/kfs-wait.sh
exec 2> >(exec /usr/sbin/kfs-consoles)

say() { echo "kfs-install: [$(cut -d. -f1 /proc/uptime) s] $*" >&2; }

# Stop in plain sight: say what is wrong, and wait. From a disk that was touched nothing boots, not even half a system.
state="the disk was not touched"
fail() {
  trap - EXIT
  say "FAILED: $1"
  if [[ $state == nothing* ]]; then dd if=/dev/zero of="$disk" bs=1M count=1 conv=notrunc,fsync status=none || true; fi
  say "$state. Fix the problem, then switch the machine on again"
  sync
  sleep 300
  systemctl poweroff --force
  exit 1
}
trap 'if [[ $? != 0 ]]; then fail "at: $BASH_COMMAND"; fi' EXIT

# The MAC addresses of this machine's network cards, one a line.
cards() { cat /sys/class/net/*/address | sed '/00:00:00:00:00:00/d' | sort -u; }

# The job is lines with a word and its value each: `machine` and `disk` as the plan has them, `erase yes` if it says so. Each of the two sources sets: job and config, files; want and size, the digest and the size of the image; image, a
# command that prints it. And each has something to do at the end.
value_of() { sed -n -e '/^$/q' -e "s/^$1 //p" "$job"; }

# The stick: the first partition with its label.
from_stick() {
  local stick=/dev/disk/by-label/KFS-STICK
  wait_for 180 "the stick" test -b "$stick" || fail "no stick labelled KFS-STICK appeared. In a virtual machine, attach it as a disk"
  modprobe --quiet vfat || true
  mkdir -p /run/stick
  mount -t vfat "$stick" /run/stick
  [[ -w /run/stick ]] || fail "the stick is read-only, so the installer can't take the host key off it"
  wait_for 60 "a network card of the plan" find_mac || fail "the stick has no config for this machine's network cards ($(cards | tr '\n' ' '))"
  if [[ -f /run/stick/machines/$mac.done ]]; then
    erase_config
    say "this machine was already installed from this stick. Remove the stick and switch the machine on"
    sync
    systemctl poweroff --force
    exit 0
  fi
  job=/run/stick/machines/$mac.job
  /usr/sbin/kfs-clock "$(value_of made)"
  want=$(cut -d' ' -f1 /run/stick/os.raw.zst.sha256)
  size=$(</run/stick/os.raw.size)
  image=(cat /run/stick/os.raw.zst)
  config=/run/stick/machines/$mac.ign
}

# Sets mac to the address of this machine that the stick knows: a file named by it lies in machines/.
find_mac() {
  for mac in $(cards | tr : -); do
    if [[ -f /run/stick/machines/$mac.job ]]; then return; fi
  done
  false
}

# The config contains the host key. FAT leaves the bytes of a deleted file in place, so they are overwritten first.
erase_config() {
  local file=/run/stick/machines/$mac.ign
  if [[ -e $file ]]; then shred --iterations=1 --zero --remove=unlink "$file"; fi
  sync -f /run/stick
}

# The mark is saved first, so that a power cut can't make the next start install an overwritten config.
leave_stick() {
  date -u +%FT%TZ >"/run/stick/machines/$mac.done"
  sync -f /run/stick
  erase_config
  umount /run/stick
  say "done. Remove the stick, then switch the machine on"
  sleep 1
  systemctl poweroff --force
}

# The workstation: it shows a certificate of the CA that came with this initial RAM disk, or nothing is asked of it. It
# answers once, and only if the machine is armed.
from_workstation() {
  local url=$1 ca=/etc/kfs/services-ca.crt code date
  local nobody="nothing answered at $url with a certificate of this cluster. Is kfs install serve running there?"
  [[ -s $ca ]] || fail "this initial RAM disk has no CA certificate. Start the machine with the files from kfs install boot"
  wait_for_network ||
    fail "no network after 180 s. Check the cable, and the router's lease for one of $(cards | tr '\n' ' ')"
  umask 077
  mkdir -p /run/kfs
  job=/run/kfs/job
  # The time comes first, unverified: with a clock that is behind, the workstation's certificate isn't valid yet.
  date=$(curl --silent --show-error --insecure --head --connect-timeout 10 --retry 20 --retry-delay 3 \
    --retry-connrefused "$url" | sed -n 's/^[Dd]ate: //p' | tr -d '\r') || fail "$nobody"
  /usr/sbin/kfs-clock "$(date --date="$date" +%s)"
  say "asking $url for this machine's config"
  code=$(cards | curl --silent --show-error --proto '=https' --cacert "$ca" --connect-timeout 10 --retry 20 \
    --retry-delay 3 --retry-connrefused --data-binary @- --output "$job" --write-out '%{http_code}' "$url/install") ||
    fail "$nobody"
  [[ $code == 200 ]] || fail "refused: $(<"$job")"
  want=$(value_of sha256)
  size=$(value_of size)
  image=(curl --fail --silent --show-error --connect-timeout 10 --speed-time 20 --speed-limit 1 "$(value_of image)")
  config=/run/kfs/config.ign
  sed '1,/^$/d' "$job" >"$config"
  [[ -s $config ]] || fail "the workstation sent no config"
}

leave_workstation() {
  say "done. Starting from $disk"
  sync
  sleep 1
  systemctl reboot --force
}

# Zeros, because the image's holes aren't written.
clear_room() {
  blkdiscard --zeroout --force --offset 0 --length "${mib}MiB" "$disk" 2>/dev/null ||
    dd if=/dev/zero of="$disk" bs=1M count="$mib" status=none
}

# Writes the image, the first MiB to memory, the rest to the disk; prints its digest in any case. The last MiB holds only
# the copy of the partition table. It stays away, because the partition behind the image begins there: etcd's.
write_image() {
  local disk=$1 status=0
  rm -f /run/sum /run/broken
  mkfifo /run/sum
  sha256sum </run/sum >/run/sum.out &
  { "${image[@]}" || [[ $? == 22 ]] || : >/run/broken; } | tee -p /run/sum | zstd --decompress --stdout --no-progress | {
    head --bytes=1048576 >/run/head.img
    dd of="$disk" bs=1M seek=1 count=$((mib - 1)) iflag=fullblock conv=notrunc,sparse status=none
    cat >/dev/null
  } || status=1
  wait $!
  cut -d' ' -f1 /run/sum.out
  return $status
}

# The firmware's own list of what to start: this disk first, whatever another one has.
prefer_disk() {
  local name="Kubernetes From Scratch" old
  modprobe --quiet efivarfs || true
  mountpoint --quiet /sys/firmware/efi/efivars || mount -t efivarfs efivarfs /sys/firmware/efi/efivars || true
  for old in $(efibootmgr | sed -n "s/^Boot\([0-9A-F]\{4\}\)\*\? $name.*/\1/p"); do
    efibootmgr --quiet --delete-bootnum --bootnum "$old" || true
  done
  efibootmgr --quiet --create --disk "$disk" --part 2 --label "$name" --loader '\EFI\BOOT\BOOTX64.EFI' ||
    say "the firmware didn't accept a boot entry. If another system starts, choose $disk in the firmware's settings"
}

url=$(sed -n 's/.*\bkfs\.install=\([^ ]*\).*/\1/p' /proc/cmdline)
if [[ -n $url ]]; then from=workstation; else from=stick; fi
"from_$from" "$url"

machine=$(value_of machine)
planned=$(value_of disk)
mib=$((size / 1048576 - 1))
serial=$(value_of serial)
if [[ -n $serial ]] && stty --file="/dev/$serial" 115200 clocal 2>/dev/null; then echo "$serial" >/run/kfs-serial; fi
wait_for 180 "the disk $planned" test -b "$planned" || fail "there is no disk $planned. The disks are: $(echo && list_disks)"
disk=$(realpath "$planned")
[[ $want =~ ^[0-9a-f]{64}$ ]] || fail "the $from has no digest of the image"

bytes=$(blockdev --getsize64 "$disk")
partitions_mib=$(jq '[0, .storage.disks[]?.partitions[]?.sizeMiB] | add' "$config")
((bytes >= size + (partitions_mib << 20))) ||
  fail "$disk is too small for the image and the partitions in the config. Use a disk of $(limit upgradableGiB) GiB or more"
[[ $(blockdev --getss "$disk") == "$(limit bootSectorBytes)" ]] ||
  fail "$disk has sectors of $(blockdev --getss "$disk") bytes, but this system can only start from sectors of $(limit bootSectorBytes) bytes. Use another disk, or change the format (nvme format --lbaf) if the disk supports both"

[[ -z $(partition_of "$disk" KFS-STICK) ]] || fail "$disk is the stick itself. The disks are: $(echo && list_disks)"

osd=
if [[ $(value_of osd) == yes ]]; then
  osd=$(osd_start "$bytes") || fail "$disk is too small for both the system and Ceph, which need $(limit sharedGiB) GiB"
fi

keep=no
if has_mark "$disk" || is_this_machine "$disk"; then
  keep=yes
  spares_osd "$disk" "$osd" || fail "$disk has a partition of Ceph that this installation would overwrite.
  Keep \`system\` under \`data\` in your plan, and the disk's size as it was."
  say "$disk already contains $machine. The installer replaces the system and keeps etcd's data"
elif holds_cluster "$disk"; then
  fail "$disk holds the data of another cluster or another machine, which the installer never erases:
$(describe_disk "$disk")
  To keep the data, use the name and the keys that the disk was installed with.
  To give it up, run wipefs --all --force $disk from the system on it, or from any other Linux."
elif ! is_empty "$disk"; then
  [[ $(value_of erase) == yes ]] || fail "$disk isn't empty and doesn't contain $machine of this cluster:
$(describe_disk "$disk")
  If you don't need any of this, add \`contents: erase\` below the disk in your plan, and run os-stick again."
  say "erasing $disk, because the plan says so:
$(describe_disk "$disk")"
  forget_disk "$disk"
fi

# The copy of the old partition table at the end of the disk goes first: it would bring the old partitions back. Behind the
# image lies etcd's partition. Unless it is to be kept, it loses its beginning, so that nobody finds an old one there.
state="nothing boots from $disk"
say "clearing the first $mib MiB of $disk"
dd if=/dev/zero of="$disk" bs=512 seek=$(($(blockdev --getsz "$disk") - 33)) count=33 conv=notrunc,fsync status=none
if [[ $keep == yes ]]; then write_mark "$disk" "$osd"; else dd if=/dev/zero of="$disk" bs=1M seek="$mib" count=1 status=none; fi

# The connection may break, as when the machine that serves the image fails and another one takes over.
for _ in $(seq 20); do
  clear_room
  say "writing the image to $disk"
  written=yes
  got=$(write_image "$disk") || written=no
  [[ -e /run/broken && $from == workstation ]] || break
  say "the image didn't arrive completely, so the installer requests it again"
  sleep 10
done
[[ $got == "$want" ]] || fail "the image from the $from has the digest $got, not $want"
[[ $written == yes ]] || fail "the image couldn't be written to $disk"
say "the digest is correct: $got"

# Now, and only now, the partition table; then the copy of it at the end of the disk. Its identifiers are drawn anew:
# an older installation on another disk must not be taken for this one.
dd if=/run/head.img of="$disk" bs=1M conv=notrunc,fsync status=none
sgdisk --move-second-header "$disk" >/dev/null 2>&1
sgdisk --randomize-guids "$disk" >/dev/null 2>&1
# Room that nobody can make later, at the end of the disk, so that etcd's partition stays where it was: a second root for
# updates, and a place for Ceph's monitor. A small disk needs it for containers.
if ((bytes >> 30 >= $(limit upgradableGiB))); then
  sgdisk --new=7:-4G:0 --change-name=7:monitor --new=6:-3G:0 --change-name=6:root-b "$disk" >/dev/null
else
  say "$disk has less than $(limit upgradableGiB) GiB, so it gets no partitions for OS upgrades and for Ceph's monitor"
fi
if [[ -n $osd ]]; then sgdisk --new="8:$osd:0" --change-name=8:osd "$disk" >/dev/null; fi
blockdev --flushbufs "$disk"
wait_for 180 "the partitions of $disk" reread_partitions "$disk" || fail "the partitions of $disk didn't appear"

say "writing the machine's config to its disk"
monitor=$(partition_of "$disk" monitor)
if [[ $keep != yes && -n $monitor ]]; then wipefs --all --quiet "$monitor"; fi
if [[ $keep != yes && -n $osd ]]; then wipefs --all --quiet "$(partition_of "$disk" osd)"; fi
spare=$(partition_of "$disk" root-b)
if [[ -n $spare ]]; then wipefs --all --quiet "$spare"; fi
esp=$(partition_of "$disk" ESP)
[[ -n $esp ]] || fail "the partitions of $disk didn't appear"
mkdir -p /run/esp
mount -t vfat "$esp" /run/esp
# Disks can change places when the stick is out. So the config and the boot loaders name the one that was written.
id=$(sfdisk --disk-id "$disk")
sed -i "s/kfs\.disk=[^ ]*/kfs.disk=${id,,}${serial:+ console=tty0 console=$serial,115200}/" /run/esp/loader/entries/*.conf /run/esp/grub/grub.cfg
jq --arg disk "$planned" '(.storage.disks[]? | select(.device == $disk).device) = "/dev/disk/kfs-system"' \
  "$config" >/run/config.ign
cat /run/config.ign >/run/esp/config.ign
value_of time >/run/esp/time
sync -f /run/esp
cmp /run/esp/config.ign /run/config.ign || fail "the config on the ESP differs from the one on the $from"
umount /run/esp
if [[ -d /sys/firmware/efi ]]; then prefer_disk; fi

"leave_$from"
