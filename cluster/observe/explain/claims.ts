/** Everything that the book says about a machine's files: who writes each, and with which contents. */

import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { effectsOf, type PlacedEffect } from '../../../runner/book/effects.ts';
import type { Archive, Effect } from '../../../runner/book/effects-of-programs.ts';
import { UNKNOWN } from '../../../runner/book/shell/expand.ts';
import { environmentOf } from '../../../runner/run/environment.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import { type Expected, expectedOf, expectedText } from './expected.ts';
import { ignitionEffects } from './ignition.ts';
import type { Sources, Version } from './versions.ts';

export interface Author {
  by: 'step' | 'ignition' | 'image';
  step: string;
}

export interface Claim extends Author {
  isToday: boolean;
  /** The position of its last execution among all runs. Ignition comes before them. */
  order?: number;
  /** That execution has certainly written the file, so whatever was there before is gone. */
  replaces: boolean;
  /** `lost`: it's a copy of a file that the workstation no longer has. */
  contents: Expected | 'computed' | 'lost' | { target: string };
  mode?: string;
  owner?: string;
}

export interface Claims {
  files: Map<string, Claim[]>;
  enabled: Map<string, Author>;
  started: Map<string, Author>;
  /** Paths at or below which some step removes files, or changes modes or owners. */
  removed: string[];
  chmodded: string[];
}

export function claimsOn(machine: string, versions: Version[], { manifest, plan, paths }: Sources): Claims {
  const claims: Claims = {
    files: imageClaims(),
    enabled: new Map(),
    started: new Map(),
    removed: [],
    chmodded: [],
  };
  const today = environmentOf({ plan, rules: CLUSTER_RULES }, paths, { on: 'workstation' }, machine);
  const effectsIn = remembered();
  for (const version of versions) {
    const { step, subject, run, isToday } = version;
    const isConfig = step.id === manifest.hooks.config && subject === machine;
    const author: Author = { by: isConfig ? 'ignition' : 'step', step: step.id };
    const effects = isConfig
      ? ignitionEffects(version).map(effect => ({ ...effect, host: machine, always: false }))
      : effectsIn(version).filter(({ host }) => host === machine || host === UNKNOWN);
    for (const { host, always, ...placed } of effects)
      for (const effect of placed.does === 'unpack' ? unpacked(placed.path, placed.archive) : [placed]) {
        if (effect.does === 'enable')
          claims.enabled.set(effect.unit, claims.enabled.get(effect.unit) ?? author);
        else if (effect.does === 'start')
          claims.started.set(effect.unit, claims.started.get(effect.unit) ?? author);
        else if (effect.does === 'remove') claims.removed.push(effect.path);
        else if (effect.does === 'chmod') claims.chmodded.push(effect.path);
        if ((effect.does !== 'write' && effect.does !== 'link') || effect.path.includes(UNKNOWN)) continue;
        const claim: Claim = {
          ...author,
          isToday,
          ...(run && { order: isConfig ? -1 : run.order }),
          replaces: run?.succeeded === true && always && host === subject,
          ...(effect.does === 'link'
            ? { contents: { target: effect.target } }
            : {
                contents: effect.source
                  ? (expectedOf(effect.source, version, paths, today) ?? 'lost')
                  : 'computed',
                mode: effect.mode,
                owner: effect.owner,
              }),
        };
        claims.files.set(effect.path, [...(claims.files.get(effect.path) ?? []), claim]);
      }
  }
  return claims;
}

/** Most steps ran exactly as they stand today. */
function remembered(): (version: Version) => PlacedEffect[] {
  const known = new Map<string, PlacedEffect[]>();
  return ({ step, host, variables }) => {
    const key = JSON.stringify([step.digest, host, step.variables.map(name => variables[name])]);
    if (!known.has(key)) known.set(key, effectsOf(step.text, host, variables));
    return known.get(key)!;
  };
}

function unpacked(into: string, archive: Archive | undefined): Effect[] {
  return (archive?.members ?? []).flatMap(({ directory, name }) =>
    filesAt(directory, name).map(
      (file): Effect => ({
        does: 'write',
        path: posix.join(into, file),
        source: { file: join(directory, file) },
      }),
    ),
  );
}

function filesAt(directory: string, name: string): string[] {
  const path = join(directory, name);
  if (!existsSync(path) || !statSync(path).isDirectory()) return name === '.' ? [] : [name];
  return readdirSync(path).flatMap(entry => filesAt(directory, join(name, entry)));
}

/** The book's own files in the image. `kfs upgrade --os` points /etc/fstab to the root that it's on. */
function imageClaims(): Claims['files'] {
  const folder = join(CHECKOUT, 'software/os-image/files');
  return new Map(
    filesAt(folder, '.').map(name => {
      const text = readFileSync(join(folder, name), 'utf8');
      const roots = name === 'etc/fstab' ? ['PARTLABEL=root', 'PARTLABEL=root-b'] : [];
      const texts = [...roots.map(root => text.replace('LABEL=root', root)), text];
      const claim = { by: 'image', step: '', isToday: true, order: -2, replaces: false } as const;
      return [`/${name}`, texts.map(one => ({ ...claim, contents: expectedText(one) }))];
    }),
  );
}

export const expectedIn = ({ contents }: Claim): Expected | undefined =>
  typeof contents === 'object' && 'sha256' in contents ? contents : undefined;

/** The claims that can still be true, the most likely first: what ran last, then what may have been run by hand. */
export function standingClaims(claims: Claim[] = []): Claim[] {
  const since = Math.max(...claims.filter(isDecisive).map(({ order }) => order!));
  const lastRunOf = ({ step }: Claim) => {
    const orders = claims.flatMap(one => (one.step === step ? (one.order ?? []) : []));
    return orders.length > 0 ? Math.max(...orders) : undefined;
  };
  return claims
    .filter(claim => (claim.order ?? (claim.by === 'ignition' ? -1 : lastRunOf(claim)) ?? since) >= since)
    .toReversed()
    .toSorted((a, b) => (b.order ?? -3) - (a.order ?? -3));
}

/** A computed file may have been left as it was, so only known contents rule out the earlier ones. */
export const isDecisive = (claim: Claim): boolean => claim.replaces && typeof claim.contents === 'object';

export const isBelow = (path: string, directories: string[]): boolean =>
  directories.some(directory => path === directory || path.startsWith(`${directory}/`));
