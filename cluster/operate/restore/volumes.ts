/** An older copy of etcd may have PVCs whose volumes have been erased since. */
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { getAll, type Kubectl } from '../../kubernetes/kubectl.ts';
import type { Trash } from '../undo/trash.ts';

const volumeSchema = z.object({
  spec: z.object({
    claimRef: z.object({ namespace: z.string(), name: z.string() }).optional(),
    csi: z.object({ driver: z.string(), volumeHandle: z.string() }).optional(),
    hostPath: z.object({ path: z.string() }).optional(),
  }),
  status: z.object({ phase: z.string() }),
});

/** Throws unless each bound PVC of the StorageClasses `block` and `shared` has its volume. */
export async function assertVolumesExist(kubectl: Kubectl, trash: Pick<Trash, 'restore'>): Promise<void> {
  const missing: string[] = [];
  for (const { spec, status } of await getAll(kubectl, volumeSchema, 'persistentvolumes')) {
    const { claimRef, csi, hostPath } = spec;
    const name =
      csi?.driver === 'rbd.csi.kfs'
        ? csi.volumeHandle
        : hostPath?.path.match(/^\/var\/lib\/shared\/volumes\/([^/]+)$/)?.[1];
    if (!name || !claimRef || status.phase !== 'Bound') continue;
    await trash.restore(name).catch((error: unknown) => {
      if (!(error instanceof KfsError)) throw error;
      missing.push(`${claimRef.namespace}/${claimRef.name}`);
    });
  }
  if (missing.length > 0)
    throw new KfsError(
      'step-failed',
      `etcd is restored, but kfs can't find the volumes of ${missing.join(', ')}`,
      {
        next: 'if kfs health finds Ceph healthy, restore each from a backup: kfs restore claim NAMESPACE/CLAIM --replace --from ID',
      },
    );
}
