about: The test server of Let's Encrypt. It's the lab's public certificate authority.
version: 2.6.0
licence: MPL-2.0
home: https://github.com/letsencrypt/pebble
optional: true
debian:
  package: pebble
  version: 2.6.0+ds1-1
  files:
    pebble: /usr/bin/pebble
