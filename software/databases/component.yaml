about: Debian's PostgreSQL and SQLite with their libraries, for the tests of volumes.
version: 1.0.0
licence: PostgreSQL
home: https://www.postgresql.org
optional: true
debian:
  package: postgresql-17
  version: "17."
  root:
    # The last two are for those of Kubernetes' tests that need more than busybox.
    with: [sqlite3, base-files, base-passwd, dash, coreutils, grep, util-linux]
    # Documents, translations, and the compiler for queries.
    without: [usr/share/doc, usr/share/man, usr/share/locale, usr/share/i18n, usr/lib/*/libLLVM*, usr/lib/*/libz3*,
      usr/lib/postgresql/*/lib/bitcode, usr/lib/postgresql/*/lib/llvmjit*]
