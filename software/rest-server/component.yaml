about: A server for restic that can refuse to delete anything. The lab keeps its backups there.
version: 0.13.0
licence: BSD-2-Clause
home: https://github.com/restic/rest-server
optional: true
debian:
  package: restic-rest-server
  version: 0.13.0-2
  files:
    rest-server: /usr/bin/restic-rest-server
