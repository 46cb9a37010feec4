/**
 * Which build of a component this checkout pins. The same version built anew, with a newer Go or a mended library, is
 * another build: what was installed of the old one is to be replaced.
 */
import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type Component, VERSIONS } from './versions.ts';

/** Its folder in the mirror. */
const folderOf = (component: Component): string =>
  component === 'cni' ? 'cni-plugins' : component.replaceAll('_', '-');

/**
 * Short, and another one whenever a program of that version comes out as other bytes. Of a Debian package no bytes are
 * pinned, so there it is another one for each of Debian's own versions; empty where nothing is known. The optional pins
 * don't count for a former version, so that pinning one makes no step stale in a cluster that runs it.
 */
export const buildOf = (checkout: string, component: Component, version: string): string =>
  buildBelow(checkout, `${folderOf(component)}/${version}/`) ||
  digestIn(join(checkout, 'software', folderOf(component), 'component.yaml'), 'debian', packageIn) ||
  (version === VERSIONS[component]
    ? buildBelow(checkout, `${folderOf(component)}/${version}/`, OPTIONAL)
    : '');

const OPTIONAL = 'optional.SHA256SUMS';

/** The same for all images, or with '' for everything that is built. */
export const buildBelow = (checkout: string, folder: string, pins = 'SHA256SUMS'): string =>
  digestIn(join(checkout, 'software', pins), folder, pinned =>
    pinned
      .split('\n')
      .filter(Boolean)
      .filter(line => line.slice(DIGEST_AND_BLANKS).startsWith(folder))
      .join('\n'),
  );

const DIGEST_AND_BLANKS = 66;

/** What is built of Debian's, as a component says it. */
const packageIn = (component: string): string => /^debian:\n(?: .*\n)+/m.exec(component)?.[0] ?? '';

interface Known {
  /** Another one when the file has been written since. */
  written: string;
  text: string;
  digests: Map<string, string>;
}

/** Every environment of every machine asks for a dozen builds, several times for each event. */
const remembered = new Map<string, Known>();

/** Of a part of a file, which has this name; empty where there is none. */
function digestIn(file: string, name: string, part: (text: string) => string): string {
  const { text, digests } = contentsOf(file);
  const known = digests.get(name);
  if (known !== undefined) return known;
  const found = part(text);
  const digest = found && createHash('sha256').update(found).digest('hex').slice(0, 12);
  digests.set(name, digest);
  return digest;
}

function contentsOf(file: string): Known {
  const { mtimeNs, size, ino } = statSync(file, { bigint: true, throwIfNoEntry: false }) ?? {};
  const written = `${mtimeNs} ${size} ${ino}`;
  const known = remembered.get(file);
  if (known?.written === written) return known;
  const text = ino === undefined ? '' : readFileSync(file, 'utf8');
  const contents = { written, text, digests: new Map() };
  remembered.set(file, contents);
  return contents;
}
