/** "Files": every file that a step writes, read from the steps themselves, so that no list of them can be wrong. */
import { posix } from 'node:path';
import { isBelow } from '../../cluster/observe/explain/claims.ts';
import { lookUp, matcher, readNotes } from '../../cluster/observe/explain/notes.ts';
import { effectsOf } from '../../runner/book/effects.ts';
import type { Chapter, Manifest, Step } from '../../runner/book/manifest.ts';
import { UNKNOWN } from '../../runner/book/shell/expand.ts';

/** Where on the page a step is. */
export interface StepPlace {
  step: string;
  /** `one-machine/etcd/#step-etcd-unit`, below the book's base. */
  href: string;
  chapter: string;
}

export interface Directory {
  path: string;
  purpose?: string;
  /** A name that ends in `…` stands for a whole directory of the workstation. */
  files: { name: string; steps: StepPlace[] }[];
}

export interface WrittenFiles {
  machine: Directory[];
  workstation: Directory[];
}

/** What steps write elsewhere on a machine is data, or temporary. */
const LASTING = ['/etc', '/usr', '/opt'];

export function writtenFiles({ steps, chapters }: Pick<Manifest, 'steps' | 'chapters'>): WrittenFiles {
  const placed = (pathsOf: (step: Step) => string[]) =>
    steps
      .filter(({ exercise }) => !exercise)
      .flatMap(step => [...new Set(pathsOf(step))].map(path => ({ path, place: placeOf(step, chapters) })));
  return {
    machine: byDirectory(placed(onMachines)),
    workstation: byDirectory(
      placed(({ on, files }) => (on === 'workstation' ? files.map(({ path }) => path) : [])),
    ),
  };
}

export function placeOf(step: Step, chapters: Chapter[]): StepPlace {
  const chapter = chapters.find(({ slug }) => slug === step.chapter);
  return { step: step.id, href: `${step.page}/#step-${step.id}`, chapter: chapter?.title ?? step.chapter };
}

function onMachines({ text, on, variables }: Step): string[] {
  const symbols = Object.fromEntries(variables.map(name => [name, `$${name}`]));
  return effectsOf(text, on, symbols)
    .flatMap(effect => {
      if (effect.does === 'write' || effect.does === 'link') return [effect.path];
      if (effect.does !== 'unpack') return [];
      const names = effect.archive?.members.map(({ name }) => name) ?? [];
      // Only the workstation could tell a directory from a file, so a bare word is taken for one.
      return names.map(name => posix.join(effect.path, name, /^(\.|\w+)$/.test(name) ? '…' : ''));
    })
    .filter(path => isBelow(path, LASTING))
    .map(path => path.replaceAll(UNKNOWN, '…'));
}

/** A unit's drop-ins stand beside the units, because a directory for each would only make the list longer. */
const SPLIT = /^(.*?)\/((?:(?<=\/(?:system|network|system\.control|certs\.d)\/)[^/]+\/)?[^/]*)$/;

function byDirectory(written: { path: string; place: StepPlace }[]): Directory[] {
  const { directories } = readNotes();
  const fits = matcher({});
  const split = written.map(({ path, place }) => {
    const [, directory = '', name = path] = SPLIT.exec(path) ?? [];
    return { directory, name, place };
  });
  return sorted(Map.groupBy(split, ({ directory }) => directory)).map(([path, inside]) => {
    const purpose = lookUp(directories, fits, path);
    const files = sorted(Map.groupBy(inside, ({ name }) => name));
    return {
      path,
      ...(purpose && { purpose }),
      files: files.map(([name, writes]) => ({ name, steps: writes.map(({ place }) => place) })),
    };
  });
}

const sorted = <T>(groups: Map<string, T>): [string, T][] => [...groups].sort(([a], [b]) => (a < b ? -1 : 1));
