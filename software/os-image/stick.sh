#!/bin/bash
# stick.sh install|report: /loaders -> /out/$1-stick.img.zst, a stick that has only its boot loaders, and room for the image
# in /out. stick.ts fills it. Runs in the builder. The stick starts by UEFI (shim, then systemd-boot) and by BIOS (GRUB).
set -euo pipefail
cd /out

arguments="root=LABEL=root quiet systemd.show_status=no rd.systemd.unit=kfs-$1.target"
label=KFS-REPORT id=4b465311 files=(vmlinuz initrd)
if [[ $1 == install ]]; then label=KFS-STICK id=4b465312 files+=(os.raw.zst); fi
mib=1048576
fat_mib=$(($(du --apparent-size --total --block-size=1M "${files[@]}" | tail --lines=1 | cut -f1) + 52))

truncate --size=${fat_mib}M fat.img
mkfs.vfat -F 32 --invariant -n $label -i $id fat.img >/dev/null
put() { mcopy -i fat.img "$@"; }
mmd -i fat.img ::/EFI ::/EFI/BOOT ::/loader ::/loader/entries ::/grub
put /loaders/shimx64.efi ::/EFI/BOOT/BOOTX64.EFI
put /loaders/systemd-bootx64.efi ::/EFI/BOOT/grubx64.efi
put /loaders/mmx64.efi ::/EFI/BOOT/mmx64.efi
printf 'timeout 0\n' | put - ::/loader/loader.conf
printf 'title Kubernetes From Scratch\nlinux /vmlinuz\ninitrd /initrd\noptions %s\n' "$arguments" | put - ::/loader/entries/install.conf
cat <<GRUB | put - ::/grub/grub.cfg
linux /vmlinuz $arguments
initrd /initrd
boot
GRUB

truncate --size=$((2 + fat_mib + 1))M draft.img
sfdisk --quiet draft.img <<TABLE
label: gpt
label-id: $id-0000-4000-8000-000000000001
start=1MiB, size=1MiB, type=21686148-6449-6E6F-744E-656564454649, name=bios, uuid=$id-0000-4000-8000-000000000002
size=${fat_mib}MiB, type=C12A7328-F81F-11D2-BA4B-00A0C93EC93B, name=$label, uuid=$id-0000-4000-8000-000000000003
TABLE
dd if=fat.img of=draft.img bs=$mib seek=2 conv=notrunc,sparse status=none
bash /src/bios.sh draft.img
zstd --quiet --force draft.img -o "$1-stick.img.zst"
rm fat.img draft.img
