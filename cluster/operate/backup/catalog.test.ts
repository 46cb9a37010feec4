import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Backup, flawOf } from './catalog.ts';

const backup: Backup = { id: '1a2b3c4d', time: '', bytes: 1, added: 1, complete: true, versions: {} };

const volume = (name: string, path: string | null, more = {}) => ({
  ...{ volume: name, claim: `home/${name}`, class: 'block', size: '1Gi', volumeMode: 'Filesystem' },
  ...{ path, ...more },
});

const flawWith = (...volumes: object[]) =>
  flawOf({ ask: async command => (command === 'ls' ? '/block/a' : JSON.stringify(volumes)) }, backup);

test("an earlier edition's report of a complete backup doesn't hide a missing volume", async () => {
  const waived = volume('films', null, { annotations: { 'kfs/backup': 'no' } });
  assert.equal(await flawWith(volume('photos', '/block/a'), waived), undefined);
  assert.equal(
    await flawWith(volume('raw', '/block/b'), volume('nas', null)),
    'the backup 1a2b3c4d is incomplete: it lacks home/raw, home/nas',
  );
});
