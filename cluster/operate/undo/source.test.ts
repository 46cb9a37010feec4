import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Backup, SavedVolume } from '../backup/catalog.ts';
import type { KubeObject } from './objects.ts';
import { chooseSource } from './source.ts';
import { parseContents } from './trash.ts';

const namespace = (metadata = {}): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Namespace' },
  metadata: { name: 'home', ...metadata },
});

const DELETED = `home.${Date.parse('2027-01-05T07:00:00Z') / 1000}.json`;
const [EARLY, LATE, AFTER] = ['04T00', '05T06', '05T12'].map(time => `etcd-202701${time}0000Z.db`) as [
  string,
  string,
  string,
];
const BACKUPS = ['05', '03', '02'].map(
  day => ({ id: `backup${day}`, time: `2027-01-${day}T03:00:00.000Z` }) as Backup,
);

/** `alive` names the copies that have the namespace. In `ending`, it was being deleted. */
async function choose(alive: string[], more: { from?: string; present?: KubeObject } = {}, ending = '') {
  const read = async (id: string) => {
    if (id === ending) return [namespace({ deletionTimestamp: 'now' })];
    return alive.includes(id) ? [namespace()] : [];
  };
  const namespaces = alive.includes(DELETED) ? [DELETED] : [];
  const source = await chooseSource({
    ...{ name: 'home', tell() {}, ...more },
    contents: parseContents(JSON.stringify({ volumes: [], notes: {}, namespaces })),
    trash: { snapshots: async () => [EARLY, AFTER, LATE], objects: (_name, file) => read(file) },
    backups: {
      list: async () => BACKUPS,
      objects: ({ id }) => read(id),
      volumes: async ({ id }) => (alive.includes(id) ? [{ claim: 'home/data' } as SavedVolume] : []),
      restore: async () => assert.fail('a search restores nothing'),
    },
  });
  return source.id;
}

test('the objects come from the newest copy in which the namespace is alive', async () => {
  assert.equal(await choose([DELETED, LATE, 'backup05']), 'trash-20270105T070000Z');
  assert.equal(await choose([EARLY, LATE, 'backup05']), 'etcd-20270105T060000Z');
  assert.equal(await choose([EARLY, 'backup05'], {}, LATE), 'backup05');
  assert.equal(await choose(['backup02']), 'backup02');
  await assert.rejects(choose([]), /found no copy/);
});

test('a snapshot of a half-restored namespace counts only if it is named', async () => {
  const present = namespace({ creationTimestamp: '2027-01-05T08:00:00Z' });
  assert.equal(await choose([LATE, AFTER], { present }), 'etcd-20270105T060000Z');
  await assert.rejects(choose([AFTER], { present }), /hasn't been deleted/);
  assert.equal(await choose([AFTER], { present, from: 'etcd-20270105T120000Z' }), 'etcd-20270105T120000Z');
  await assert.rejects(choose([DELETED], { from: 'nonsense' }), /no copy nonsense/);
});
