/** Remembers the versions before the last upgrade, and writes them into the plan again. */
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { readJson, replaceJson } from '../../../base/json-file.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { editPlan } from '../../plan/edit.ts';
import { PlanError } from '../../plan/load.ts';
import type { Plan } from '../../plan/plan.ts';
import { VERSIONS } from '../../plan/versions.ts';
import { plainData } from '../../plan/yaml-text.ts';
import { type Change, changesTo, type Installed, isOneWay, type Versions } from './versions.ts';

const schema = z.object({
  changes: z.array(z.object({ component: z.string(), from: z.string(), to: z.string() })),
  finished: z.boolean(),
});

export type LastUpgrade = z.infer<typeof schema>;

const fileIn = ({ upgrades }: StatePaths): string => join(upgrades, 'last.json');

export const readLastUpgrade = (paths: StatePaths): LastUpgrade | undefined =>
  readJson(fileIn(paths), schema, 'delete the file, and name the versions for a rollback in your plan');

export const writeLastUpgrade = (paths: StatePaths, last: LastUpgrade) => replaceJson(fileIn(paths), last);

const imageFileIn = ({ upgrades }: StatePaths): string => join(upgrades, 'image.json');

/** The digest of the image that a machine has last been upgraded to. */
export const readLastImage = (paths: StatePaths): string | undefined =>
  readJson(imageFileIn(paths), z.string(), 'delete the file');

export const writeLastImage = (paths: StatePaths, digest: string) => replaceJson(imageFileIn(paths), digest);

/** An upgrade that continues an unfinished one keeps that one's way back. */
export function begun(last: LastUpgrade | undefined, changes: Change[]): LastUpgrade {
  const all = [...(last?.finished === false ? last.changes : []), ...changes];
  const each = [...Map.groupBy(all, ({ component }) => component).values()];
  return { changes: each.map(its => ({ ...its[0]!, to: its.at(-1)!.to })), finished: false };
}

/** A program may still run in its old version, although the new file is installed. */
export function mayBeRunning(installed: Installed, last: LastUpgrade | undefined): Installed {
  const open = last?.finished === false ? last.changes : [];
  const both = open.map(({ component, from, to }) => [
    component,
    [from, to, ...(installed[component] ?? [])],
  ]);
  return { ...installed, ...Object.fromEntries(both) };
}

/** The versions to go back to, and the components that can't. */
export function versionsBefore(last: LastUpgrade | undefined, installed: Installed) {
  if (!last)
    throw new KfsError('refused', 'no upgrade has changed a version yet, so there is nothing to roll back', {
      next: 'to install an older version, name it under `versions` in your plan, and run: kfs upgrade',
    });
  const before: Versions = Object.fromEntries(last.changes.map(({ component, from }) => [component, from]));
  const staying = changesTo(before, installed).filter(isOneWay);
  for (const { component, from } of staying) before[component] = from;
  return { before, staying };
}

/** Where the book has the wanted version anyway, the plan follows the book again. Writes nothing. */
export function planWith(text: string, versions: Versions, file: string): { text: string; plan: Plan } {
  const written = Object.keys(plainData(text).versions ?? {});
  const edits = Object.entries(versions).flatMap(([component, version]) => {
    const path = ['versions', component];
    if (version !== (VERSIONS as Versions)[component]) return [{ path, value: version as string | null }];
    return written.includes(component) ? [{ path, value: null }] : [];
  });
  const { plan, issues, ...edited } = editPlan(text, edits, file);
  if (!plan) throw new PlanError(file, issues);
  return { text: edited.text, plan };
}
