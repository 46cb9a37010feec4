import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KfsError } from '../../../base/errors.ts';
import { assertVolumesExist } from './volumes.ts';

const volume = (name: string, source: object, phase = 'Bound') => ({
  spec: { claimRef: { namespace: 'home', name }, ...source },
  status: { phase },
});
const block = (volumeHandle: string) => ({ csi: { driver: 'rbd.csi.kfs', volumeHandle } });

test('a restore of etcd fails for each bound claim whose volume is gone, and for no other', async () => {
  const items = [
    volume('kept', block('volume.kept')),
    volume('disk', block('volume.erased')),
    volume('files', { hostPath: { path: '/var/lib/shared/volumes/erased' } }),
    volume('released', block('volume.erased'), 'Released'),
    volume('nas', { nfs: {} }),
  ];
  const restore = async (name: string) => {
    if (name !== 'volume.kept') throw new KfsError('step-failed', `${name} isn't in the trash`);
  };
  await assert.rejects(
    assertVolumesExist(async () => JSON.stringify({ items }), { restore }),
    /the volumes of home\/disk, home\/files$/,
  );
});
