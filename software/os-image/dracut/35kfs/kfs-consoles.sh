#!/bin/bash
# kfs-consoles: copies its input to the screen, to the kernel's other consoles, and to the plan's serial port. A real
# port that nobody has named is left alone, because some hang. That of a virtual machine does no harm.
virtual=
if grep --quiet --word-regexp hypervisor /proc/cpuinfo; then virtual=ttyS0; fi
while IFS= read -r line || [[ -n $line ]]; do
  serial=$virtual consoles=$(</sys/class/tty/console/active)
  if [[ -s /run/kfs-serial ]]; then serial=$(</run/kfs-serial); fi
  for console in ${consoles/$serial/} $serial; do
    { printf '%s\r\n' "$line" >"/dev/$console"; } 2>/dev/null || true
  done
done
