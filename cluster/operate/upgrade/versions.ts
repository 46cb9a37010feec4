/** Which versions an upgrade changes, and which changes it refuses. */
import { KfsError } from '../../../base/errors.ts';
import type { VersionChange } from '../../../runner/events.ts';
import type { Cells } from '../../../runner/run/cells/derive.ts';
import { latest } from '../../../runner/run/cells/fold.ts';
import type { Book } from '../../../runner/run/cells/subjects.ts';
import { COMPONENTS } from '../../plan/versions.ts';

export type Versions = Record<string, string>;

/** By component. There are several while an upgrade is halfway. */
export type Installed = Record<string, string[]>;

export type Change = VersionChange;

/** Their programs work only beside the next minor version. */
const MINOR_BY_MINOR = ['kubernetes', 'etcd'];
/** A minor version may change their files. */
const NO_WAY_DOWN = ['etcd', 'containerd'];

export const versionVariable = (component: string): string => `KFS_VERSION_${component.toUpperCase()}`;

/** The versions with which the steps were last proven. */
export function installedVersions(book: Book, cells: Cells): Installed {
  const proofs = book.cells().flatMap(ref => {
    const { kind, either } = book.step(ref.step)!;
    // A way to fill the mirror that the reader has left keeps its old values.
    return kind === 'step' && either === undefined ? (latest(cells.folded(ref)) ?? []) : [];
  });
  return Object.fromEntries(
    COMPONENTS.map(component => [
      component,
      [...new Set(proofs.flatMap(({ inputs }) => inputs[versionVariable(component)] ?? []))],
    ]),
  );
}

/** How many minor versions a change goes up. A major version counts as many. */
export function minorsUp({ from, to }: Pick<Change, 'from' | 'to'>): number {
  const [before, after] = [from, to].map(version => {
    const [major = 0, minor = 0] = version.split('.').map(Number);
    return major * 1000 + minor;
  });
  return after! - before!;
}

export const changesTo = (wanted: Versions, installed: Installed): Change[] =>
  Object.entries(installed).flatMap(([component, versions]) =>
    [...new Set(versions)]
      .map(from => ({ component, from, to: wanted[component] ?? from }))
      .filter(({ from, to }) => from !== to),
  );

export const isOneWay = (change: Change): boolean =>
  NO_WAY_DOWN.includes(change.component) && minorsUp(change) < 0;

export function assertNoSkip(changes: Change[]): void {
  const skip = changes.find(one => MINOR_BY_MINOR.includes(one.component) && Math.abs(minorsUp(one)) > 1);
  if (!skip) return;
  const [major, minor] = skip.from.split('.');
  const between = `${major}.${Number(minor) + Math.sign(minorsUp(skip))}`;
  throw new KfsError('refused', `${changeInWords(skip)} would skip a minor version`, {
    next: `go to ${between} first: name its version under \`versions\` in your plan, or use an edition of the book that has it`,
  });
}

export function assertWayDown(changes: Change[]): void {
  const down = changes.find(isOneWay);
  if (!down) return;
  throw new KfsError(
    'refused',
    `${changeInWords(down)} isn't safe: an older minor version may not read its files`,
    {
      next: `keep ${down.component} at ${down.from}, under \`versions\` in your plan`,
    },
  );
}

export const changeInWords = ({ component, from, to }: Change): string =>
  `${component.replaceAll('_', '-')} ${from} → ${to}`;
