about: Creates the key with which SOPS encrypts secrets for a Git repository.
version: 1.2.1
licence: BSD-3-Clause
home: https://age-encryption.org
optional: true
debian:
  package: age
  version: 1.2.1-1
  files:
    age-keygen: /usr/bin/age-keygen
