#!/bin/bash
# kfs-report: shows what this machine has, and saves that on the stick labelled KFS-REPORT. Runs in an initial RAM disk.
# It only reads the machine's own disks, and asks the network for nothing. A fact that it can't get stays empty.
set -uo pipefail
shopt -s nullglob
source /usr/lib/kfs/kfs-disk.sh
source /usr/lib/kfs/kfs-wait.sh
exec > >(exec /usr/sbin/kfs-consoles) 2>&1
say() { echo "kfs-report: $*"; }
value() { cat "$1" 2>/dev/null; }
# object KEY VALUE...: as JSON.
object() { jq --null-input '$ARGS.positional | [range(0; length; 2) as $i | { (.[$i]): .[$i + 1] }] | add' --args -- "$@"; }

has_link() {
  local card
  for card in /sys/class/net/*/device; do card=${card%/*} && ip link set "${card##*/}" up; done
  grep --quiet --line-regexp up /sys/class/net/*/operstate
}

cards() {
  local card driver
  for card in /sys/class/net/*/device; do
    driver=$(realpath "$card/driver") card=${card%/*}
    object mac "$(value "$card/address")" driver "${driver##*/}" link "$(value "$card/carrier")" speed "$(value "$card/speed")"
  done
}

has_disk() { [[ -n $(own_disks) ]]; }

disks() {
  local disk
  for disk in $(own_disks); do
    object path "$(permanent_name "$disk")" empty "$(is_empty "$disk" && echo yes)" \
      smart "$(timeout 30 smartctl --json --health "$disk")" \
      lsblk "$(lsblk --json --bytes --output NAME,SIZE,LOG-SEC,ROTA,RM,TRAN,MODEL,FSTYPE,LABEL,PARTTYPENAME "$disk")"
  done
}

# Controllers for disks and wired networks. This small system has no other drivers.
controllers() {
  local device driver
  for device in /sys/bus/pci/devices/*; do
    [[ $(<"$device/class") =~ ^0x(01|0200) ]] || continue
    driver=$(realpath --quiet --canonicalize-existing "$device/driver")
    object id "$(<"$device/vendor"):$(<"$device/device")" class "$(<"$device/class")" driver "${driver##*/}"
  done
}

say "looking at this machine. No disk will be changed"
wait_for 180 "a disk" has_disk
udevadm settle
stick=/dev/disk/by-label/KFS-REPORT
modprobe --quiet vfat
wait_for 180 "the stick" test -b $stick && mount --mkdir -t vfat $stick /run/stick
wait_for 45 "a network link" has_link
# The other cards may need a moment longer.
sleep 5

object model "$(value /sys/class/dmi/id/sys_vendor) $(value /sys/class/dmi/id/product_name)" \
  memory "$(awk '/^MemTotal/ { print $2 }' /proc/meminfo)" uefi "$(value /sys/firmware/efi/fw_platform_size)" \
  clock "$(value /sys/class/rtc/rtc0/since_epoch)" made "$(value /run/stick/made)" \
  log "$(dmesg | grep --ignore-case -e 'secure boot' -e 'firmware: failed' -e 'remapped NVMe')" \
  cards "$(cards | jq --slurp .)" disks "$(disks | jq --slurp .)" controllers "$(controllers | jq --slurp .)" |
  jq -L /usr/lib/kfs 'include "report"; report' >/run/report.json
jq -L /usr/lib/kfs --raw-output 'include "report"; text' /run/report.json | tee /run/report.txt

name=reports/$(jq --raw-output '[(.cards[] | select(.link)), .cards[]][0].mac // "no-card"' /run/report.json | tr : -)
if [[ -s /run/report.json ]] && mountpoint --quiet /run/stick && mkdir -p /run/stick/reports &&
  cp /run/report.txt "/run/stick/$name.txt" && cp /run/report.json "/run/stick/$name.json" &&
  sync -f /run/stick && umount /run/stick; then
  say "saved on the stick as $name.json"
else
  say "NOT saved, because the stick can't be written. Take a photo"
fi
say "remove the stick, and switch the machine off"
sleep 1800
systemctl poweroff --force
