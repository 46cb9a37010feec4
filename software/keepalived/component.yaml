about: Assigns a virtual IP to the healthiest of several machines. Debian's own package depends on SNMP and Perl.
version: 2.3.3
licence: GPL-2.0-or-later
home: https://www.keepalived.org
optional: true
debian:
  package: keepalived
  version: 1:2.3.3-1
  source:
    headers: [libssl-dev]
    options:
      - --sysconfdir=/etc
      - --disable-lvs
      - --disable-iptables
      - --disable-nftables
      - --disable-dynamic-linking
      - --disable-systemd
  files:
    keepalived: /bin/keepalived
