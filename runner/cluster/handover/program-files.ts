/** What it takes to run kfs on one of the machines, without the pages and the tests. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CHECKOUT } from '../../state.ts';

/** Packages that the steps need, the plan, and the services for new machines. */
const PACKAGES = [
  '@bomb.sh/tab',
  'commander',
  'execa',
  'github-slugger',
  'ipaddr.js',
  'node-forge',
  'node-pty',
  'satteri',
  'sirv',
  'write-file-atomic',
  'ws',
  'yaml',
  'zod',
];
const FOLDERS = ['base', 'content', 'lab', 'runner', 'software'];
const FILES = ['kfs', 'package.json', 'package-lock.json', 'LICENSE'];
/** The pinned Node, by a link; and the mark without which `kfs` would install its packages. */
const INSTALLED = ['node_modules/.bin/node', 'node_modules/.kfs-installed'];

interface Locked {
  dependencies?: Record<string, string>;
  optionalDependencies?: Record<string, string>;
}

/** Relative to the checkout. */
export function programFiles(): string[] {
  const { packages } = JSON.parse(readFileSync(join(CHECKOUT, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, Locked>;
  };
  const needed = new Set<string>();
  const add = (name: string, from: string): void => {
    const place = placeOf(name, from, packages);
    if (place === undefined || needed.has(place)) return;
    needed.add(place);
    const { dependencies, optionalDependencies } = packages[place]!;
    for (const other of Object.keys({ ...dependencies, ...optionalDependencies })) add(other, place);
  };
  for (const name of PACKAGES) add(name, '');
  // Of some, npm installs only what is made for this platform.
  const all = [...FILES, ...FOLDERS, ...INSTALLED, ...[...needed].sort()];
  return all.filter(file => existsSync(join(CHECKOUT, file)));
}

/** Node's way to look for a package: beside the one that asks, and then further and further out. */
function placeOf(name: string, from: string, packages: Record<string, Locked>): string | undefined {
  for (let at = from; ; at = at.slice(0, Math.max(0, at.lastIndexOf('/node_modules/')))) {
    const place = `${at ? `${at}/` : ''}node_modules/${name}`;
    if (packages[place]) return place;
    if (!at) return undefined;
  }
}
