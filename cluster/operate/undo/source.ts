/** Finds the newest copy of etcd in which a namespace was alive. */
import { KfsError } from '../../../base/errors.ts';
import { namesNear } from '../../../base/near.ts';
import type { Backup } from '../backup/catalog.ts';
import type { Backups } from './backups.ts';
import type { KubeObject } from './objects.ts';
import type { Trash, TrashContents } from './trash.ts';

export interface Copy {
  kind: 'trash' | 'snapshot' | 'backup';
  /** For `--from`. */
  id: string;
  time: string;
  read(): Promise<KubeObject[]>;
}

export interface Source extends Omit<Copy, 'read'> {
  namespace: KubeObject;
  objects: KubeObject[];
}

export interface Search {
  name: string;
  from?: string | undefined;
  /** Today's namespace of this name. Without `from`, only what is older counts, because the rest may be half restored. */
  present?: KubeObject | undefined;
  trash: Pick<Trash, 'snapshots' | 'objects'>;
  contents: TrashContents;
  backups?: Backups | undefined;
  tell(line: string): void;
}

const newestFirst = (copies: Copy[]): Copy[] => copies.toSorted((a, b) => b.time.localeCompare(a.time));

export const precedes = (time: string, present?: KubeObject): boolean =>
  !present || Date.parse(time) <= Date.parse(present.metadata.creationTimestamp!);

export async function chooseSource(search: Search): Promise<Source> {
  const { name, from, tell } = search;
  for await (const { read, ...copy } of candidates(search)) {
    tell(`reading ${name} from ${copy.id}`);
    const objects = await read();
    const namespace = objects.find(({ kind, apiVersion }) => kind === 'Namespace' && apiVersion === 'v1');
    if (namespace && !namespace.metadata.deletionTimestamp) return { ...copy, namespace, objects };
  }
  const ids = [...deletions(search), ...(await snapshots(search))].slice(0, 4).map(({ id }) => id);
  const choice = `with --from, name ${[...ids, 'a backup from `kfs backup list`'].join(', or ')}`;
  if (from !== undefined)
    throw new KfsError('usage', `there is no copy ${from} with the namespace ${name}`, { next: choice });
  if (search.present)
    throw new KfsError('refused', `the namespace ${name} hasn't been deleted`, {
      next: `to bring back the objects that it has lost since a copy, ${choice}`,
    });
  const [near] = namesNear(
    name,
    search.contents.namespaces.map(one => one.name),
  );
  throw new KfsError('refused', `found no copy of the namespace ${name}`, {
    next: near ? `did you mean ${near}?` : `kfs trash lists the deleted ones. Or, ${choice}`,
  });
}

const deletions = ({ name, trash, contents }: Search): Copy[] =>
  newestFirst(
    contents.namespaces
      .filter(one => one.name === name)
      .map(({ file, time }) => ({
        kind: 'trash',
        id: `trash-${time.replaceAll(/[-:]|\.\d+/g, '')}`,
        time,
        read: () => trash.objects(name, file),
      })),
  );

const snapshots = async ({ name, trash }: Search): Promise<Copy[]> =>
  newestFirst(
    (await trash.snapshots(name)).map(file => ({
      kind: 'snapshot',
      id: file.replace(/\.db$/, ''),
      time: file.replace(/^etcd-(....)(..)(..)T(..)(..)(..)Z\.db$/, '$1-$2-$3T$4:$5:$6.000Z'),
      read: () => trash.objects(name, file),
    })),
  );

/** The backups' target is asked only if the trash has no copy. */
async function* candidates(search: Search): AsyncGenerator<Copy> {
  const { name, from, present, backups } = search;
  const counts = ({ id, time }: { id: string; time: string }) =>
    from === undefined ? precedes(time, present) : id === from;
  const inBackup = (backup: Backup): Copy => ({
    ...{ kind: 'backup', id: backup.id, time: backup.time },
    read: () => backups!.objects(backup, name),
  });
  yield* deletions(search).filter(counts);
  const local = (await snapshots(search)).filter(counts);
  if (from !== undefined && local.length > 0) return yield* local;
  const [newest, ...older] = ((await backups?.list()) ?? []).filter(counts);
  yield* newestFirst([...local, ...(newest ? [inBackup(newest)] : [])]);
  // Reading a backup's etcd takes long, so an older one needs a PVC as a sign of the namespace.
  for (const backup of older)
    if ((await backups!.volumes(backup)).some(({ claim }) => claim?.startsWith(`${name}/`)))
      yield inBackup(backup);
}
