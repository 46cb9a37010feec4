/** Debian packages that the tests use, with the reason that is printed before they are installed. */
import type { HostPackage } from '../../base/host-packages.ts';
import { chromiumPath } from '../../runner/publish/pdf/chromium-path.ts';

const named = (name: string, probe: string, why: string): HostPackage => ({ package: name, probe, why });

export const CHROMIUM = named('chromium', chromiumPath(), 'a real browser for the pages');
export const HEADLESS_SHELL = named(
  'chromium-headless-shell',
  'chromium-headless-shell',
  'Chromium without its windows, which runs the tests sooner',
);
export const CERTUTIL = named('libnss3-tools', 'certutil', 'gives Chromium a CA to trust');
export const POPPLER = named('poppler-utils', 'pdfinfo', 'reads the printed book');
export const SHELLCHECK = named('shellcheck', 'shellcheck', "kfs lint looks at every step's shell with it");
export const PYFLAKES = named(
  'pyflakes3',
  'pyflakes3',
  'kfs lint checks the Python scripts inside steps with it',
);
export const GO = named('golang-go', 'go', "asks Go's verifier about our certificates");
export const GH = named('gh', 'gh', 'uploads a release to a stand-in for GitHub');
export const MMDEBSTRAP = named('mmdebstrap', 'mmdebstrap', 'makes bare systems');
export const SUDO = named('sudo', 'sudo', 'a step that is stopped may have used it');

export const NFS = [
  named('nfs-ganesha', 'ganesha.nfsd', 'plays a NAS'),
  named('nfs-ganesha-mem', '/usr/lib/x86_64-linux-gnu/ganesha/libfsalmem.so', 'keeps its files in memory'),
];

const SSH_CLIENT = named('openssh-client', 'ssh', 'steps reach machines through it');
export const SSH = [SSH_CLIENT, named('openssh-server', '/usr/sbin/sshd', 'a real sshd for remote steps')];

export const NAMESPACES = [
  named('iproute2', 'ip', 'gives tests a network of their own'),
  named('nftables', 'nft', 'filters the packets in that network'),
];

/** What the book's steps use on the workstation. */
export const WORKSTATION = [
  SSH_CLIENT,
  named('curl', 'curl', 'steps of the book fetch with it'),
  named('jq', 'jq', 'steps of the book pick from JSON with it'),
  named('openssl', 'openssl', 'checks every certificate that kfs pki makes'),
];

/** These two suites have no network, so their tests can't install anything themselves. */
export const UNIT = [
  ...SSH,
  ...NAMESPACES,
  SHELLCHECK,
  PYFLAKES,
  named('procps', 'pgrep', 'finds the processes of a step'),
];
export const MORE_UNIT = [
  ...UNIT,
  named('util-linux-extra', 'fincore', 'shows how much of a file is in the page cache'),
  named('zsh', 'zsh', "reads the plan's variables"),
  named('cpio', 'cpio', 'unpacks an archive of ours'),
  named('dnsmasq-base', 'dnsmasq', 'answers machines that start from the network'),
  named('uidmap', 'newuidmap', 'gives dnsmasq a user of its own in a namespace'),
  named('mtools', 'mtype', 'reads loader entries'),
  named('fdisk', 'sfdisk', 'makes a partition table to read'),
  named('dosfstools', 'mkfs.vfat', 'makes an EFI system partition to read'),
];
