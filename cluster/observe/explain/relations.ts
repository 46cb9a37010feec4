/** What each file is for, and who reads it, from the public texts on the machine. */
import { posix } from 'node:path';
import type { FileItem, UnitItem } from './model/model.ts';
import { isAccountedFor } from './model/model.ts';
import { lookUp } from './notes.ts';
import type { Scene } from './scene.ts';

const PATH = /\/(?:etc|usr|opt)\/[\w./@:*+-]*[\w*]/g;

/** `binaries` has what the software's own list says about each. */
export function describeFiles(
  files: FileItem[],
  binaries: Map<string, string>,
  { notes, fits, origins }: Scene,
): void {
  const names = new Set(files.map(({ name }) => name));
  const nearestDirectory = (path: string): string | undefined => {
    if (path === '/') return undefined;
    const purpose = lookUp(notes.directories, fits, path);
    return purpose ? `${path}: ${purpose}` : nearestDirectory(posix.dirname(path));
  };
  for (const file of files) {
    if (['foreign', 'directory', 'installed'].includes(file.verdict)) continue;
    const isDebians = origins.list[file.origin ?? -1]?.by === 'package';
    const own =
      file.withheld === 'binary' && !isDebians ? binaries.get(posix.basename(file.name)) : undefined;
    const purpose =
      file.purpose ?? lookUp(notes.purposes, fits, file.name) ?? own ?? statedIn(file, isDebians);
    const place = file.verdict === 'outside' ? nearestDirectory(file.name) : undefined;
    const readBy = lookUp(notes.readers, fits, file.name);
    const uses = isDebians ? [] : mentionedIn(file, names);
    Object.assign(
      file,
      place && { purpose: place },
      purpose && { purpose },
      readBy && { readBy },
      uses.length > 0 && { uses },
    );
  }
}

/** A unit's description, or the comment with which one of the book's scripts begins. */
function statedIn({ text = '' }: FileItem, isDebians: boolean): string | undefined {
  const description = /^Description=(.+)$/m.exec(text)?.[1]?.replace(/%[iIf]/g, '…');
  const comment = isDebians ? undefined : /^(?:#!.*\n)?((?:# .*\n)+)/.exec(text)?.[1];
  const sentence = comment
    ?.replace(/^# /gm, '')
    .replace(/\s+/g, ' ')
    .split(/(?<=\w\.) /)[0];
  return description ? `A systemd unit: ${description}` : sentence?.trim();
}

function mentionedIn({ name, text = '' }: FileItem, names: Set<string>): string[] {
  const paths = text.replace(/^\s*#.*/gm, '').match(PATH) ?? [];
  const found = paths.flatMap(path =>
    path.includes('*')
      ? [...names].filter(one => posix.matchesGlob(one, path))
      : names.has(path)
        ? [path]
        : [],
  );
  return [...new Set(found)].filter(path => path !== name);
}

/** A unit also reads what its files name, and what the configuration files among those name. */
export function addReadFiles(units: UnitItem[], files: FileItem[]): void {
  const byName = new Map(files.map(file => [file.name, file]));
  const namedBy = (names: string[]) => names.flatMap(name => byName.get(name)?.uses ?? []);
  for (const unit of units) {
    const own = unit.uses ?? [];
    const named = namedBy(own);
    const further = namedBy(named.filter(name => isAccountedFor(byName.get(name)!)));
    // A description such as “etcd” only repeats the name.
    const binary = byName.get(`/usr/local/bin/${unit.purpose}`);
    if (binary?.purpose) unit.purpose = binary.purpose;
    unit.uses = [...new Set([...own, ...named, ...further])];
  }
}
