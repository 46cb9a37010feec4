/** How other distributions install what this project knows by Debian's names. */

export interface PackageManager {
  program: string;
  install: string;
  /** By Debian's name, where theirs differs. */
  names: Record<string, string>;
}

const RPM = {
  'openssh-client': 'openssh-clients',
  'dnsmasq-base': 'dnsmasq',
  mount: 'util-linux',
  fdisk: 'util-linux',
  shellcheck: 'ShellCheck',
  pyflakes3: 'python3-pyflakes',
};

/** apt comes last, because the others' distributions offer it, too, for building Debian packages. */
export const PACKAGE_MANAGERS: PackageManager[] = [
  {
    program: 'dnf',
    install: 'install -y',
    names: {
      ...RPM,
      uidmap: 'shadow-utils',
      iproute2: 'iproute',
      procps: 'procps-ng',
      'golang-go': 'golang',
    },
  },
  {
    program: 'zypper',
    install: 'install -y',
    names: { ...RPM, uidmap: 'shadow', 'poppler-utils': 'poppler-tools', 'golang-go': 'go' },
  },
  {
    program: 'pacman',
    install: '-S --needed',
    names: {
      'openssh-client': 'openssh',
      'openssh-server': 'openssh',
      'dnsmasq-base': 'dnsmasq',
      'poppler-utils': 'poppler',
      'golang-go': 'go',
      mount: 'util-linux',
      fdisk: 'util-linux',
      uidmap: 'shadow',
      procps: 'procps-ng',
      pyflakes3: 'python-pyflakes',
    },
  },
  { program: 'apt-get', install: 'install -y --no-install-recommends', names: {} },
];

/** The line that a person types. */
export function lineFor(manager: PackageManager | undefined, packages: string[]): string {
  const names = [...new Set(packages.map(name => manager?.names[name] ?? name))].join(' ');
  return manager
    ? `sudo ${manager.program} ${manager.install} ${names}`
    : `install what Debian calls ${names}`;
}
