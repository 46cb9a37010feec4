/**
 * Puts a saved state back. Everything is copied first, to one folder; then a list says what goes where, and from then
 * on a restore that is killed is finished by the next. Until then nothing else works with the lab, so nobody meets
 * disks of then with a journal of now.
 */
import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { readJson } from '../base/json-file.ts';
import { replaceFile } from '../base/replace-file.ts';
import type { CheckpointStore } from './checkpoints/states.ts';
import { copySparse, diskUse, needLabSpace } from './disks.ts';
import type { LabPaths } from './paths.ts';
import { checkName, listSaves, type Manifest, manifestSchema } from './saves.ts';

/** What is left to do of a restore: names in the folder of drafts, and absolute paths. */
const movesSchema = z.object({
  /** Of the saved state. */
  name: z.string(),
  moves: z.array(z.object({ draft: z.string(), to: z.string() })),
  remove: z.array(z.string()),
});
type Moves = z.infer<typeof movesSchema>;

const listOf = (paths: LabPaths): string => join(paths.restoring, 'moves.json');

/**
 * Puts the disks back as they were saved. What was saved with them comes back too, to where it was, or to `folders` in
 * the order of saving. `present` is what there is now of the state around the lab: of it goes, after a save of the
 * whole state, what was not there then.
 */
export async function restore(
  paths: LabPaths,
  name: string,
  folders: string[] = [],
  present: string[] = [],
): Promise<void> {
  const source = join(paths.saves, name);
  const manifest = await manifestOf(paths, name);
  const places = manifest.folders.map(folder => resolve(paths.root, folder));
  if (folders.length > 0 && folders.length !== manifest.folders.length) {
    const count = manifest.folders.length;
    const message = `${name} contains ${count} saved directories and files, but --with names ${folders.length}`;
    throw new KfsError('usage', message, {
      next: `name ${count}, or leave out --with to restore them to their old places`,
    });
  }
  const copies = [
    { from: join(source, 'machines'), to: paths.machines },
    ...places.map((place, index) => ({
      from: join(source, 'with', String(index)),
      to: folders[index] ? resolve(folders[index]) : place,
    })),
  ];
  const spec = join(source, basename(paths.spec));
  if (existsSync(spec)) copies.push({ from: spec, to: paths.spec });
  const whole = manifest.whole && folders.length === 0;
  const remove = whole ? present.filter(path => !places.includes(resolve(path))) : [];
  await replaceAll(paths, name, remove, async () => {
    await needLabSpace(paths.root, await diskUse(copies.map(({ from }) => from)), `restoring ${name}`);
    for (const [index, { from }] of copies.entries())
      await copySparse(from, join(paths.restoring, String(index)));
    return copies.map(({ to }, index) => ({ draft: String(index), to }));
  });
}

/** What `restore` would replace outside of the lab's directory, with what an interrupted one has left to do. */
export async function placesOf(paths: LabPaths, name: string, folders: string[] = []): Promise<string[]> {
  const { folders: saved } = await manifestOf(paths, name);
  const places = saved.map((folder, index) => resolve(folders[index] ?? resolve(paths.root, folder)));
  return [...places, ...(pending(paths)?.moves.map(({ to }) => to) ?? [])];
}

export const isHalfRestored = (paths: LabPaths): boolean => existsSync(listOf(paths));

/**
 * The same for a checkpoint. `root`: the folder that its paths begin at. `settle` may change what
 * comes back, in the folder where it is prepared.
 */
export async function restoreCheckpoint(
  paths: LabPaths,
  states: CheckpointStore,
  name: string,
  root: string,
  present: string[],
  settle: (folder: string) => Promise<void>,
): Promise<void> {
  await replaceAll(paths, name, present, async () => {
    await needLabSpace(paths.root, await states.size(name), `restoring ${name}`);
    const folder = join(paths.restoring, 'kept');
    const restored = await states.copyTo(name, folder);
    await settle(folder);
    return restored.map(path => ({ draft: join('kept', path), to: join(root, path) }));
  });
}

/** `copy` makes everything that is put in place, in the folder of drafts, and tells where each is to go. */
async function replaceAll(
  paths: LabPaths,
  name: string,
  remove: string[],
  copy: () => Promise<Moves['moves']>,
): Promise<void> {
  await finishRestore(paths);
  try {
    await mkdir(paths.restoring, { recursive: true });
    const moves = await copy();
    // The list comes last: once it is there, all copies are whole.
    replaceFile(listOf(paths), JSON.stringify({ name, moves, remove } satisfies Moves));
  } catch (error) {
    await rm(paths.restoring, { recursive: true, force: true });
    throw error;
  }
  await finishRestore(paths);
}

async function manifestOf(paths: LabPaths, name: string): Promise<Manifest> {
  checkName(name);
  const manifest = readJson(
    join(paths.saves, name, 'save.json'),
    manifestSchema,
    'choose another one: kfs lab saves',
  );
  if (manifest) return manifest;
  const known = (await listSaves(paths)).join(', ') || 'none';
  throw new KfsError('lab-failed', `the lab has no saved state ${name}`, { next: `saved states: ${known}` });
}

const pending = (paths: LabPaths): Moves | undefined =>
  readJson(listOf(paths), movesSchema, `remove ${paths.restoring}, and restore the lab again`);

/** Removes what a killed restore has prepared. Throws when it was killed later: the state is half of then. */
export async function forgetRestore(paths: LabPaths): Promise<void> {
  const half = pending(paths);
  if (half) {
    const message = `restoring ${half.name} was interrupted, so only part of it is in place`;
    throw new KfsError('lab-failed', message, { next: `complete it: kfs lab restore ${half.name}` });
  }
  await rm(paths.restoring, { recursive: true, force: true });
}

/** Of a restore that was killed: what was prepared to the end is put in place, anything less is removed. */
async function finishRestore(paths: LabPaths): Promise<void> {
  const { moves, remove } = pending(paths) ?? { moves: [], remove: [] };
  for (const path of remove) await rm(path, { recursive: true, force: true });
  for (const { draft, to } of moves) await put(join(paths.restoring, draft), to);
  await rm(listOf(paths), { force: true });
  await rm(paths.restoring, { recursive: true, force: true });
}

/** A draft that is gone is in its place already. */
async function put(draft: string, to: string): Promise<void> {
  if (!existsSync(draft)) return;
  await mkdir(dirname(to), { recursive: true });
  await rm(to, { recursive: true, force: true });
  await rename(draft, to).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'EXDEV') throw error;
    return copySparse(draft, to); // a folder on another file system
  });
}
