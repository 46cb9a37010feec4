/** The trash and the copies of etcd, through the scripts of the page "A trash for volumes". */

import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { shellQuote } from '../../../base/shell-word.ts';
import { lastLine } from '../../../base/words.ts';
import type { StatePaths } from '../../../runner/state.ts';
import type { Plan } from '../../plan/plan.ts';
import { type KubeObject, objectSchema } from './objects.ts';

const contentsSchema = z.object({
  /** The oldest comes first. `name` is that of the image or directory, and the time 0 means half erased. */
  volumes: z.array(z.object({ name: z.string(), time: z.number(), bytes: z.number() })),
  /** Files named `NAMESPACE.TIME.json`. */
  namespaces: z.array(z.string()),
  /** By the same names, and also for volumes that are in use. */
  notes: z.record(z.string(), z.object({ claim: objectSchema, volume: objectSchema })),
});

export interface NotedVolume {
  name: string;
  claim: KubeObject;
  volume: KubeObject;
}

export interface DeletedVolume extends Partial<NotedVolume> {
  name: string;
  time: string;
  bytes: number;
}

export interface DeletedNamespace {
  name: string;
  time: string;
  file: string;
}

export interface TrashContents {
  volumes: DeletedVolume[];
  namespaces: DeletedNamespace[];
  notes: NotedVolume[];
}

export interface Trash {
  contents(): Promise<TrashContents>;
  /** Also succeeds if the volume is back already. */
  restore(name: string): Promise<void>;
  erase(names: string[]): Promise<void>;
  /** The scheduled snapshots of etcd that mention the namespace. */
  snapshots(namespace: string): Promise<string[]>;
  /** `file` is one of these snapshots, or that of a deleted namespace. */
  objects(namespace: string, file: string): Promise<KubeObject[]>;
}

const SNAPSHOTS = '/var/lib/etcd-snapshots';
const NOTES = '/var/lib/shared/trash';

const iso = (seconds: number): string => new Date(seconds * 1000).toISOString();

export function parseContents(text: string): TrashContents {
  const { volumes, namespaces, notes } = contentsSchema.parse(JSON.parse(text));
  return {
    volumes: volumes
      .filter(({ time }) => time > 0)
      .map(({ name, time, bytes }) => ({ name, time: iso(time), bytes, ...notes[name] })),
    namespaces: namespaces
      .map(file => ({ file, name: file.split('.')[0]!, time: iso(Number(file.split('.')[1])) }))
      .sort((a, b) => a.time.localeCompare(b.time)),
    notes: Object.entries(notes).map(([name, note]) => ({ name, ...note })),
  };
}

/** The text has Secrets, so no error may quote it. */
export function parseObjects(text: string): KubeObject[] {
  try {
    return objectSchema.array().parse(JSON.parse(text));
  } catch {
    throw new KfsError('step-failed', "can't understand the namespace's former objects", {
      next: 'run the same command again, or name another copy with --from',
    });
  }
}

export const claimOf = ({ claim }: { claim?: KubeObject }): string | undefined =>
  claim && `${claim.metadata.namespace}/${claim.metadata.name}`;

/** On the first machine that responds and has the trash's service. */
export async function findTrash(
  plan: Plan,
  paths: StatePaths,
  signal: AbortSignal,
): Promise<Trash | undefined> {
  const ssh = (machine: string, words: string[]) =>
    execa('ssh', ['-n', '-F', paths.sshConfig, machine, 'sudo', ...words.map(shellQuote)], {
      reject: false,
      cancelSignal: signal,
    });
  for (const { name, roles } of plan.machines) {
    if (!roles.includes('etcd') || !roles.includes('control')) continue;
    if ((await ssh(name, ['systemctl', 'is-enabled', 'kfs-trash.service'])).failed) continue;
    return trashOver(async (...words) => {
      const { failed, stdout, stderr } = await ssh(name, words);
      if (!failed) return stdout;
      throw new KfsError('step-failed', `${words[0]} failed on ${name}: ${lastLine(stderr)}`, {
        next: 'see whether the cluster is healthy (kfs health), and run the same command again',
      });
    });
  }
  signal.throwIfAborted();
  return undefined;
}

export function requireTrash(trash: Trash | undefined): Trash {
  if (trash) return trash;
  throw new KfsError('machine-unreachable', 'no machine that keeps the trash responds', {
    next: 'see which machines are up: kfs health. A cluster of an earlier edition gets its trash with: kfs upgrade',
  });
}

const trashOver = (run: (...words: string[]) => Promise<string>): Trash => ({
  contents: async () => parseContents(await run('kfs-trash', 'list')),
  restore: async name => void (await run('kfs-trash', 'restore', name)),
  erase: async names => void (await run('kfs-trash', 'erase', ...names)),
  async snapshots(namespace) {
    const mentions = ['grep', '--quiet', '--fixed-strings', `/registry/namespaces/${namespace}`, '{}', ';'];
    const find = ['find', SNAPSHOTS, '-name', 'etcd-*Z.db'];
    const found = await run(...find, '-exec', ...mentions, '-printf', '%f\\n');
    return found.split('\n').filter(Boolean);
  },
  objects: async (namespace, file) =>
    parseObjects(
      await run('kfs-namespace', 'objects', namespace, `${file.endsWith('.db') ? SNAPSHOTS : NOTES}/${file}`),
    ),
});
