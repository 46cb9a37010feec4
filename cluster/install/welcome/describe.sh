#!/bin/bash
# describe.sh: runs before the installer, in its initial RAM disk. Tells the workstation this machine's network cards and
# disks. If the machine is expected, there is nothing more to do. If unknown machines are welcome, it waits until it has
# a name and a config. A PC that can't join reboots, and then gets no answer, so it starts from its own disk. Whatever
# goes wrong here is for the installer to say, which asks the same workstation.
set -uo pipefail
source /usr/lib/kfs/kfs-disk.sh
source /usr/lib/kfs/kfs-wait.sh
say() { echo "kfs-install: [$(cut -d. -f1 /proc/uptime) s] $*" | /usr/sbin/kfs-consoles; }

url=$(sed -n 's/.*\bkfs\.install=\([^ ]*\).*/\1/p' /proc/cmdline)
[[ -n $url ]] || exit 0
wait_for_network || exit 0
date=$(curl --silent --insecure --head --connect-timeout 10 --retry 20 --retry-delay 3 --retry-connrefused "$url" |
  sed -n 's/^[Dd]ate: //p' | tr -d '\r')
[[ -n $date ]] || exit 0
# Certificates need a clock that isn't behind. The hardware's clock stays as it is until we know that the PC is ours.
behind=false
if (($(date +%s) < $(date --date="$date" +%s))); then
  behind=true
  date --utc --set="$date" >/dev/null
fi

describe() {
  local disk removable turns transport state flags
  sed '/00:00:00:00:00:00/d; s/^/card /' /sys/class/net/*/address | sort -u
  for disk in $(own_disks); do
    read -r removable turns transport < <(lsblk --nodeps --noheadings --raw --output RM,ROTA,TRAN "$disk")
    # A forgotten USB stick doesn't make this somebody's PC. A disk in a USB case may, and doesn't call itself removable.
    [[ $removable == 0 ]] || continue
    state=used flags=
    if is_empty "$disk"; then state=empty; fi
    if [[ $transport == usb ]]; then flags+=" usb"; fi
    if [[ $(timeout 30 smartctl --json --health "$disk" | jq .smart_status.passed) == false ]]; then flags+=" failing"; fi
    echo "disk $(permanent_name "$disk") $(blockdev --getsize64 "$disk") $(blockdev --getss "$disk") $state $turns$flags"
  done
}

udevadm settle
describe >/run/kfs-description
said=
while true; do
  code=$(curl --silent --proto '=https' --cacert /etc/kfs/services-ca.crt --connect-timeout 10 --retry 20 \
    --retry-delay 3 --retry-connrefused --data-binary @/run/kfs-description --output /run/kfs-answer \
    --write-out '%{http_code}' "$url/describe") || code=none
  if [[ $code == 409 ]]; then
    say "$(</run/kfs-answer)"
    say "nothing was changed, and this computer now restarts"
    # Time to read this, and for the workstation to stop answering.
    sleep 10
    systemctl reboot --force
  elif [[ $code == 202 ]]; then
    if [[ $(</run/kfs-answer) != "$said" ]]; then
      said=$(</run/kfs-answer)
      say "$said"
    fi
  # A machine that was told to wait does so, even if the workstation restarts meanwhile.
  elif [[ $code != none || -z $said ]]; then
    break
  fi
  sleep 3
done
if $behind && [[ -e /dev/rtc0 ]]; then hwclock --systohc --utc; fi
exit 0
