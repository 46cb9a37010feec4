about: Stores encrypted, deduplicated backups.
version: 0.18.0
licence: BSD-2-Clause
home: https://restic.net
optional: true
debian:
  package: restic
  version: 0.18.0-1
  files:
    restic: /usr/bin/restic
