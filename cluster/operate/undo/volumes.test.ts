import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Backup, SavedVolume } from '../backup/catalog.ts';
import type { KubeObject } from './objects.ts';
import { planVolumes } from './volumes.ts';

const claim = (name: string, metadata = {}, volumeName = `pv-${name}`): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', spec: { volumeName } },
  metadata: { name, namespace: 'home', resourceVersion: '1', ...metadata },
});

const volumeOf = ({ spec, metadata }: KubeObject): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: spec!.volumeName } },
  spec: { claimRef: { namespace: 'home', name: metadata.name } },
});

const DB: KubeObject = {
  apiVersion: 'postgresql.cnpg.io/v1',
  kind: 'Cluster',
  metadata: { name: 'db', uid: 'old' },
};

const instance = (name: string, role: string, resourceVersion = '1') =>
  claim(name, {
    resourceVersion,
    ownerReferences: [{ apiVersion: DB.apiVersion, kind: DB.kind, name: 'db', uid: 'old' }],
    labels: { 'cnpg.io/cluster': 'db', 'cnpg.io/instanceName': name, 'cnpg.io/instanceRole': role },
  });

interface World {
  trash?: KubeObject[];
  /** The newest comes first. */
  backups?: Record<string, KubeObject[]>;
  claims?: KubeObject[];
  volumes?: KubeObject[];
}

async function plan(objects: KubeObject[], { trash = [], backups = {}, claims = [], volumes = [] }: World) {
  const notes = trash.map(one => ({ name: one.spec!.volumeName, claim: one, volume: volumeOf(one) }));
  const saved = ({ metadata }: KubeObject) =>
    ({ claim: `home/${metadata.name}`, labels: metadata.labels, saved: !metadata.partly }) as SavedVolume;
  const plans = await planVolumes(objects, {
    ...{ namespace: 'home', claims, volumes },
    contents: { notes, namespaces: [], volumes: notes.map(note => ({ ...note, time: '', bytes: 0 })) },
    usable: async () => Object.keys(backups).map(id => ({ id }) as Backup),
    backups: { volumes: async ({ id }) => backups[id]!.map(saved) },
  });
  return plans.map(one => `${one.name} ${one.from === 'backup' ? one.backup.id : one.from}`);
}

test('each volume comes from the trash, or else from the newest backup that has it whole', async () => {
  const [a, b, c, d] = [claim('a'), claim('b'), claim('c'), claim('d')];
  const cache = claim('cache', { labels: { 'kfs/backup': 'no' } });
  const backups = { tuesday: [a, claim('b', { partly: true })], monday: [a, b, c] };
  assert.deepEqual(await plan([a, b, c, d, cache], { trash: [a], volumes: [volumeOf(c)], backups }), [
    ...['a trash', 'b monday', 'c kept', 'd nowhere', 'cache empty'],
  ]);
});

test('a later, empty volume of the same name is never taken for the old one', async () => {
  const [old, later] = [claim('a'), claim('a', {}, 'pv-later')];
  assert.deepEqual(await plan([old], { trash: [later] }), ['a nowhere']);
  assert.deepEqual(await plan([old], { trash: [old], claims: [later] }), ['a conflict']);
  assert.deepEqual(await plan([old], { claims: [old] }), ['a present']);
});

test('a database gets the volume of its last primary, although the objects are from before a failover', async () => {
  const before = [DB, instance('db-1', 'primary'), instance('db-2', 'replica')];
  const [standby, primary] = [instance('db-1', 'replica', '9'), instance('db-2', 'primary', '8')];
  assert.deepEqual(await plan(before, { trash: [primary, standby] }), ['db-2 trash']);
  const backups = { tuesday: [standby], monday: [standby, primary] };
  assert.deepEqual(await plan(before, { backups }), ['db-2 monday']);
  assert.deepEqual(await plan(before, { trash: [standby], backups: { tuesday: [standby] } }), [
    'db (a database) nowhere',
  ]);
});

test('a database that was created again is a conflict, and a restored one with a new standby is not', async () => {
  const before = [DB, instance('db-2', 'primary')];
  const fresh = { ...instance('db-1', 'primary'), spec: { volumeName: 'pv-new' } };
  assert.deepEqual(await plan(before, { trash: [before[1]!], claims: [fresh] }), ['db-1 conflict']);
  assert.deepEqual(await plan(before, { claims: [fresh, before[1]!] }), ['db-2 present']);
});
