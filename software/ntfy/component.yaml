about: Sends push notifications to phones. The lab sends its alerts there.
version: 2.11.0
licence: Apache-2.0 OR GPL-2.0-only
home: https://ntfy.sh
optional: true
debian:
  package: ntfy
  version: 2.11.0-2
  files:
    ntfy: /usr/bin/ntfy
