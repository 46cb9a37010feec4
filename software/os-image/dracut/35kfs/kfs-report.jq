# From the facts that kfs-report has collected to the report, with a fix for each problem.

import "disk-limits" as $limits;

def number: if test("^[0-9]+$") then tonumber else null end;
def gib: . / 1073741824 * 10 | round / 10;
def problem($what; $next): { what: $what, next: $next };
def has_serial: .path | startswith("/dev/disk/by-serial/");
def limit: $limits::limits[0];
def holds($gib): .size >= $gib * 1073741824;
def boots: .sector == limit.bootSectorBytes;

def disk: (.lsblk | fromjson | .blockdevices[0]) as $found | {
  path, model: ($found.model // ""), size: $found.size, sector: $found["log-sec"], turns: $found.rota,
  removable: ($found.rm or $found.tran == "usb"), empty: (.empty == "yes"),
  contents: ([$found | recurse(.children[]?) | .fstype // .parttypename // empty] | unique),
  smart: ([.smart | fromjson? | .smart_status.passed][0] | if . == null then "unknown" elif . then "good" else "failing" end)
};

def disk_problems:
  (select(.smart == "failing") | problem("\(.path) expects to fail (SMART)"; "replace it")),
  (select(.removable) | problem("\(.path) is removable or on USB"; "use a built-in disk, or name this one in the plan yourself")),
  (select(boots | not) | problem("\(.path) has sectors of \(.sector) bytes"; "use it only as a data disk")),
  (select((has_serial or .removable) | not) | problem("\(.path) has no serial number of its own";
    if .path | startswith("/dev/disk/") then "leave the disk at this port, because the plan names it by the port"
    else "this name can change at each boot, so use another disk, or set a serial number in the hypervisor" end)),
  (select((.empty or .removable) | not) | problem("\(.path) isn't empty";
    if has_serial then "if you need nothing on it, confirm its serial number: erase=\(.path | sub(".*/"; ""))"
    else "empty it yourself, with wipefs and dd" end));

# Whether the disks together have room for the system and for Ceph. A disk that isn't empty counts, as it can be erased.
def room_problems:
  map(select((.removable or .smart == "failing") | not)) | ((map(select(boots)) | max_by(.size)) // empty) as $system |
  if $system | holds(limit.systemGiB) | not then
    problem("no disk is large enough for the system"; "install an SSD of 64 GB or more")
  elif map(select(holds(limit.dataGiB))) | length < 2 and ($system | holds(limit.sharedGiB) | not) then
    problem("there is no room for Ceph"; "add a disk of \(limit.dataGiB) GiB or more, or use one of \(limit.sharedGiB) GiB or more")
  elif $system | holds(limit.upgradableGiB) | not then
    problem("the system disk is too small for OS upgrades"; "use one of \(limit.upgradableGiB) GiB or more")
  else empty end;

def problems($facts):
  (select(.memory < 3500 * 1048576) | problem("there is too little memory"; "install at least 4 GiB")),
  (select(.cards == []) | problem("there is no wired network card"; "switch it on in the firmware, or add one")),
  (select(.cards != [] and all(.cards[]; .link | not)) | problem("no card has a link"; "plug in the cable, and start again")),
  (.cards[] | select(.link and .speed > 0 and .speed < 1000) |
    problem("\(.mac) has only \(.speed) Mbit/s"; "try another cable, or another port of the switch")),
  (select(.disks == []) | problem("there is no disk"; "check its cables, and choose AHCI in the firmware")),
  (.disks[] | disk_problems),
  (.disks | room_problems),
  (select(.disks != [] and all(.disks[]; .turns)) |
    problem("no disk says that it's an SSD"; "use one for the system, because etcd waits for each write")),
  (select(.raid) | problem("a RAID controller may hide disks and their SMART";
    "choose AHCI in a PC's firmware, or HBA mode in a server's controller")),
  (.withoutDriver[] | problem("the controller \(.) has no driver"; "if you need it, use another card")),
  (.missingFirmware[] | problem("the firmware \(.) is missing"; "add its Debian package to software/os-image/packages.txt")),
  (($facts.clock | number) as $clock | ($facts.made | number) as $made |
    select($clock and $made and ($clock < $made - 300 or $clock > $made + 366 * 86400)) |
    problem("the clock is wrong"; "set it to UTC in the firmware. If it forgets that, replace its battery"));

def report: . as $facts | (.controllers | fromjson) as $controllers | {
  format: 1, model, memory: (.memory | tonumber * 1024), clock: ((.clock | number | values | todate) // null),
  firmware: (if .uefi == "" then "BIOS" else "UEFI" end), secureBoot: (.log | test("secure boot enabled"; "i")),
  cards: (.cards | fromjson | map(.link = (.link == "1") | .speed |= (number // -1))),
  disks: (.disks | fromjson | map(disk)),
  raid: (any($controllers[]; .class | startswith("0x0104")) or (.log | contains("remapped NVMe"))),
  withoutDriver: [$controllers[] | select(.driver == "") | .id | gsub("0x"; "")],
  missingFirmware: ([.log | scan("failed to load (\\S+)")[0]] - ["regulatory.db"] | unique)
} | .problems = [problems($facts)];

def text: (
  "", "machine  \(.model), \(.memory | gib) GiB of memory",
  "         \(.firmware), Secure Boot \(if .secureBoot then "on" else "off" end), clock \(.clock // "unknown")",
  (.cards[] | "card     \(.mac)  \(.driver), " +
    if .link | not then "no link" elif .speed > 0 then "\(.speed) Mbit/s" else "link" end),
  (.disks[] | "disk     \(.path)  \(.model)", "         \(.size | gib) GiB, SMART \(.smart), " +
    if .empty then "empty" elif .contents == [] then "unknown contents" else .contents | join(", ") end),
  "", (.problems[] | "! \(.what)", "  -> \(.next)"), (select(.problems == []) | "No problem was found."), ""
) | gsub("[[:cntrl:]]"; "?");
