/** The units that run, and those that didn't come with the image. */
import { isBelow, standingClaims } from './claims.ts';
import { type FileItem, isAccountedFor, type UnitItem } from './model/model.ts';
import { GENERATED, type Scene } from './scene.ts';
import type { UnitFiles } from './unit-files.ts';

/** `asked` is listed even if it's an idle unit of the image. */
export function judgeUnits(files: UnitFiles, scene: Scene, asked = ''): UnitItem[] {
  const states = new Map(scene.inventory.units.map(({ name, state }) => [name, state]));
  const isAdded = (name: string) =>
    files
      .all(name)
      .some(file => file.verdict !== 'image' && file.verdict !== 'outside' && file.name.includes(name));
  const idle = [...files.names].filter(name => isAdded(name) || [asked, `${asked}.service`].includes(name));
  const hasInstance = (name: string) =>
    [...states.keys()].some(one => one.startsWith(name.replace(/@\.\w+$/, '@')));
  return [...new Set([...states.keys(), ...idle.filter(name => !name.includes('@.') || !hasInstance(name))])]
    .sort()
    .flatMap(name => {
      const judgment = judgeUnit(name, files, scene);
      return judgment
        ? [{ kind: 'unit' as const, name, state: states.get(name) ?? 'inactive', ...judgment }]
        : [];
    });
}

type Judgment = Omit<UnitItem, 'kind' | 'name' | 'state'>;

function judgeUnit(name: string, files: UnitFiles, scene: Scene): Judgment | undefined {
  const fragment = files.fragment(name);
  const own = files.all(name).filter(file => !isBelow(file.name, GENERATED));
  const found = fragment ? withFile(name, fragment, files.link(name), scene) : withoutFile(name, scene);
  if (!found) return undefined;
  const isChanged = found.verdict === 'unit' && !own.every(isAccountedFor);
  return { ...found, ...(isChanged && { verdict: 'unit-changed' }), uses: own.map(file => file.name) };
}

function withFile(
  name: string,
  fragment: FileItem,
  link: FileItem | undefined,
  { origins }: Scene,
): Judgment {
  if (isBelow(fragment.name, GENERATED))
    return { verdict: 'unit', origin: origins.daemon({ by: 'a generator of systemd' }) };
  const instance = /@(.*)\.\w+$/.exec(name)?.[1] ?? '';
  const purpose = /^Description=(.+)$/m
    .exec(fragment.text ?? '')?.[1]
    ?.replace(/%[iIf]/g, () => instance || '…');
  // Debian brings many units, and the reason for one is whoever has enabled it.
  const origin =
    (fragment.verdict === 'image' && link?.verdict !== 'image' ? link?.origin : undefined) ?? fragment.origin;
  return {
    verdict: ['foreign', 'installed'].includes(fragment.verdict) ? 'unit-foreign' : 'unit',
    ...(origin !== undefined && { origin }),
    ...(purpose && { purpose }),
  };
}

function withoutFile(name: string, { claims, notes, fits, origins }: Scene): Judgment | undefined {
  // systemd shows every mount and swap area as a unit, such as each volume of each pod.
  if (/\.(mount|swap)$/.test(name)) return undefined;
  const note = notes.units.find(one => fits(one.name, name));
  if (note) return { verdict: 'unit', origin: origins.daemon(note), purpose: note.is };
  const [claim] = standingClaims(claims.files.get(`/run/systemd/transient/${name}`));
  return claim ? { verdict: 'unit', origin: origins.author(claim) } : { verdict: 'unit-transient' };
}
