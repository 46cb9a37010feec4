/** systemd's rules for finding a unit's files, and for the links that `systemctl enable` creates. */
import type { Author } from './claims.ts';
import type { FileItem } from './model/model.ts';
import { GENERATED, type Scene } from './scene.ts';

/** In systemd's order. The first file of a name hides the others. */
const DIRECTORIES = [
  '/etc/systemd/system.control',
  '/run/systemd/system.control',
  GENERATED[0]!,
  '/etc/systemd/system',
  '/run/systemd/system',
  GENERATED[1]!,
  '/usr/local/lib/systemd/system',
  '/usr/lib/systemd/system',
  GENERATED[2]!,
];

export const templateOf = (unit: string): string => unit.replace(/@.*(\.\w+)$/, '@$1');

/** Every word that a unit file gives to one of these keys. */
export const settingsIn = (text = '', ...keys: string[]): string[] =>
  [...text.matchAll(/^(\w+) *= *(.*)$/gm)].flatMap(([, key, value]) =>
    keys.includes(key!) ? value!.split(/\s+/) : [],
  );

export class UnitFiles {
  readonly #files: Map<string, FileItem>;
  /** By the name of their directory, such as `ceph-.service.d`. */
  readonly #dropIns = new Map<string, FileItem[]>();
  readonly #links = new Map<string, FileItem>();
  /** The units that have a file of their own. */
  readonly names = new Set<string>();

  constructor(files: FileItem[]) {
    const present = files.filter(({ verdict }) => verdict !== 'missing');
    this.#files = new Map(present.map(file => [file.name, file]));
    for (const file of present) {
      const directory = DIRECTORIES.find(one => file.name.startsWith(`${one}/`));
      const [name = '', dropIn] = directory ? file.name.slice(directory.length + 1).split('/') : [];
      if (dropIn?.endsWith('.conf')) this.#dropIns.set(name, [...(this.#dropIns.get(name) ?? []), file]);
      if (dropIn && name.endsWith('.wants')) this.#links.set(dropIn, file);
      const isUnit = /\.(service|socket|timer|path|mount|automount|swap|target|slice)$/.test(name);
      if (isUnit && dropIn === undefined && file.target === undefined) this.names.add(name);
    }
  }

  fragment(unit: string): FileItem | undefined {
    const paths = [unit, templateOf(unit)].flatMap(name =>
      DIRECTORIES.map(directory => `${directory}/${name}`),
    );
    return paths.map(path => this.#files.get(path)).find(Boolean);
  }

  /** A link that enables the unit. */
  link(unit: string): FileItem | undefined {
    return this.#links.get(unit);
  }

  dropIns(unit: string): FileItem[] {
    const type = unit.slice(unit.lastIndexOf('.') + 1);
    const prefixes = [...unit.replace(/@.*/, '').matchAll(/-/g)].map(
      ({ index }) => `${unit.slice(0, index + 1)}.${type}`,
    );
    return [...new Set([unit, templateOf(unit), ...prefixes, type])].flatMap(
      name => this.#dropIns.get(`${name}.d`) ?? [],
    );
  }

  all(unit: string): FileItem[] {
    const fragment = this.fragment(unit);
    return [...(fragment ? [fragment] : []), ...this.dropIns(unit)];
  }
}

/** Gives the links that steps, Ignition, and the image's presets have created their reason. */
export function explainLinks(files: FileItem[], units: UnitFiles, scene: Scene): void {
  const links = linksOf(enabledUnits(files, units, scene), units);
  for (const file of files) {
    const link = file.verdict === 'foreign' ? links.get(file.name) : undefined;
    if (!link || file.target?.replace(/^\/lib\//, '/usr/lib/') !== link.target) continue;
    Object.assign(file, {
      verdict: 'enabled',
      origin: scene.origins.author(link.author),
      purpose: link.purpose,
    });
  }
}

function enabledUnits(files: FileItem[], units: UnitFiles, { claims }: Scene): Map<string, Author> {
  const presets = files.filter(({ name, verdict }) => name.endsWith('/85-kfs.preset') && verdict === 'image');
  const preset = presets.flatMap(({ text = '' }) =>
    [...text.matchAll(/^enable (\S+)$/gm)].map(([, unit]) => unit!),
  );
  const enabled = new Map([
    ...preset.map((unit): [string, Author] => [unit, { by: 'image', step: '' }]),
    ...claims.enabled,
  ]);
  for (const [unit, author] of enabled)
    for (const other of units.all(unit).flatMap(({ text }) => settingsIn(text, 'Also')))
      if (!enabled.has(other)) enabled.set(other, author);
  return enabled;
}

function linksOf(enabled: Map<string, Author>, units: UnitFiles) {
  const links = new Map<string, { target: string | undefined; author: Author; purpose: string }>();
  for (const [unit, author] of enabled) {
    const text = units
      .all(unit)
      .map(file => file.text)
      .join('\n');
    const name = unit.replace('@.', `@${settingsIn(text, 'DefaultInstance')[0] ?? ''}.`);
    const add = (path: string, purpose: string) =>
      links.set(`/etc/systemd/system/${path}`, { target: units.fragment(unit)?.name, author, purpose });
    for (const other of settingsIn(text, 'WantedBy'))
      add(`${other}.wants/${name}`, `Starts ${name} with ${other}.`);
    for (const other of settingsIn(text, 'RequiredBy'))
      add(`${other}.requires/${name}`, `Makes ${other} require ${name}.`);
    for (const alias of settingsIn(text, 'Alias')) add(alias, `Another name for ${name}.`);
  }
  return links;
}
