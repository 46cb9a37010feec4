about: Debian's OpenSSH and Git. They're the lab's Git server.
version: 1.0.0
licence: BSD-2-Clause AND GPL-2.0-only
home: https://git-scm.com/book/en/v2/Git-on-the-Server-Setting-Up-the-Server
optional: true
debian:
  package: openssh-server
  version: "1:10."
  root:
    with: [git, dash]
    without: [usr/share/doc, usr/share/man, usr/share/locale, usr/share/perl*, usr/lib/*/perl*, usr/lib/*/libperl*, usr/lib/*/gconv]
