about: An authoritative name server that accepts signed updates. It's the lab's DNS provider.
version: 3.4.6
licence: GPL-3.0-or-later
home: https://www.knot-dns.cz
optional: true
debian:
  package: knot
  version: 3.4.6-2
  root:
    without: [usr/share, usr/bin, usr/lib/*/gconv]
