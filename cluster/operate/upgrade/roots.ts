/** What a machine's root contains, compared with the image in the mirror. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import type { Machine } from '../../../runner/machine/machine.ts';
import { IMAGE_PATH } from '../../../software/os-image/place.ts';

/** Versions by package. */
type Packages = Map<string, string>;

export interface Image {
  digest: string;
  packages: Packages;
}

/** The digest is empty for the image that the machine was installed with. */
export interface Root extends Image {
  machine: string;
  /** `no-spare`, `monitor-on-root`, and `on-trial`. */
  remarks: string[];
}

export interface PackageChange {
  name: string;
  from?: string;
  to?: string;
}

const LOOK = `
cat /etc/kfs-image 2> /dev/null || echo
test -b /dev/disk/by-partlabel/root-b || printf 'no-spare '
sudo mountpoint --quiet /var/lib/ceph/mon || test -z "$(sudo ls /var/lib/ceph/mon)" || printf 'monitor-on-root '
test ! -e /run/kfs-root/undecided || printf on-trial
echo
dpkg-query --show --showformat '\${Package} \${Version}\\n'`;

const LOOK_MS = 60_000;

/** Half the age at which the machines' test `updates` fails. */
const RECENT_MS = 30 * 86_400_000;

/** The image lists its boot loaders, too, which aren't in the root. */
const LOADERS = /^(shim-signed|systemd-boot-efi-amd64-signed)$/;

/** Their major version is that of Debian and of Ceph. */
const RELEASES = ['base-files', 'ceph-common'];

const packagesIn = (lines: string[]): Packages =>
  new Map(
    lines
      .map(line => line.split(' ') as [string, string])
      .filter(([name]) => name !== '' && !LOADERS.test(name)),
  );

export function readImage(mirror: string): Image {
  const read = (name: string) => readFileSync(join(mirror, IMAGE_PATH, name), 'utf8');
  if (!existsSync(join(mirror, IMAGE_PATH, 'SHA256SUMS')))
    throw new KfsError('image-failed', 'the mirror has no image', { next: 'kfs image build' });
  return {
    digest: read('os.raw.zst.sha256').slice(0, 64),
    packages: packagesIn(read('packages.txt').split('\n')),
  };
}

/** Throws if an upgrade to the mirror's image would leave the machines without a month of security updates. */
export function assertRecent(mirror: string, now = Date.now()): void {
  const file = join(mirror, IMAGE_PATH, 'packages.date');
  const day = existsSync(file) ? readFileSync(file, 'utf8').trim() : '';
  if (now - Date.parse(day) <= RECENT_MS) return;
  const since = day ? `since ${day}` : 'since it was built, on an unknown date';
  throw new KfsError('refused', `the mirror's image lacks Debian's security updates ${since}`, {
    next: 'kfs image build --fresh',
  });
}

export async function lookAtRoot(machine: Pick<Machine, 'name' | 'capture'>): Promise<Root> {
  const { status, output } = await machine.capture(LOOK, {}, LOOK_MS);
  if (status !== 0)
    throw new KfsError('step-failed', `can't look at the root of ${machine.name}: ${output.trim()}`, {
      next: 'see the state of the machine: kfs health',
    });
  const [digest = '', remarks = '', ...packages] = output.split('\n');
  return { machine: machine.name, digest, remarks: remarks.split(' '), packages: packagesIn(packages) };
}

export function packageChanges(root: Image, image: Image): PackageChange[] {
  const names = new Set([...root.packages.keys(), ...image.packages.keys()]);
  return [...names]
    .sort()
    .map(name => ({ name, from: root.packages.get(name), to: image.packages.get(name) }))
    .filter(({ from, to }) => from !== to);
}

export function assertDecided({ machine, remarks }: Root): void {
  if (!remarks.includes('on-trial')) return;
  throw new KfsError('refused', `${machine} is still in a trial boot`, {
    next: 'wait until it has decided, 15 minutes at most, and run the same command again',
  });
}

/** Throws unless the machine can try the image, and can get back from it. */
export function assertFits(root: Root, image: Image): void {
  const { machine, remarks } = root;
  const lack = remarks.includes('no-spare') ? 'a spare root' : "a partition for Ceph's monitor";
  if (remarks.includes('no-spare') || remarks.includes('monitor-on-root'))
    throw new KfsError(
      'refused',
      `${machine} was installed without ${lack}, so it needs a new installation`,
      {
        next: 'see "Machines without a spare root" on the page "Upgrade the operating system"; for the other machines, use --on',
      },
    );
  const major = (version = '') => /^(?:\d+:)?(\d+)/.exec(version)?.[1];
  const leap = packageChanges(root, image).find(
    ({ name, from, to }) => RELEASES.includes(name) && major(from) !== major(to),
  );
  if (leap)
    throw new KfsError(
      'refused',
      `the image has another major version of ${leap.name} (${leap.to}) than ${machine} (${leap.from}), so you couldn't roll back to the old root`,
      { next: 'build the image with the edition of the book that you installed' },
    );
}
