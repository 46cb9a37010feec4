/** Today's program reads the catalog of each release's backups. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { test } from 'node:test';
import { contentsOf, findClaim, listBackups, type Repository } from '../operate/backup/catalog.ts';
import { frozen, RELEASES } from './testing/releases.ts';

interface Catalog {
  snapshots: unknown[];
  /** By a snapshot's short id, the text at each path. */
  files: Record<string, Record<string, string>>;
}

/** Answers with what restic has printed, because the quick tests build no restic. */
function repositoryOf(release: string): Repository {
  const { snapshots, files }: Catalog = JSON.parse(readFileSync(frozen(release, 'backups.json'), 'utf8'));
  return {
    async ask(command, id = '', ...paths) {
      if (command === 'snapshots') return JSON.stringify(snapshots);
      const tree = files[id] ?? assert.fail(`restic ${command} ${id}`);
      if (command === 'dump') return tree[paths[0]!] ?? assert.fail(`there is no ${paths[0]}`);
      assert.equal(command, 'ls');
      const parents = paths.map(path => posix.resolve(path));
      return Object.keys(tree)
        .filter(path => parents.includes(path) || parents.includes(posix.dirname(path)))
        .join('\n');
    },
  };
}

for (const release of RELEASES.slice(RELEASES.indexOf('third-edition')))
  test(`${release}: its backups are listed, and each volume is found where it was saved`, async () => {
    const repository = repositoryOf(release);
    const [first, second, ...more] = await listBackups(repository);
    assert.ok(first && second && more.length === 0 && first.time < second.time && first.bytes > 0);
    const wroteReports = release !== 'third-edition';
    assert.equal(first.complete === null, !wroteReports);
    assert.deepEqual(Object.values(first.versions).filter(Boolean), wroteReports ? ['1.37.3', '3.7.4'] : []);

    const savedIn = async (backup: typeof first) =>
      (await contentsOf(repository, backup)).flatMap(({ claim, saved }) => (saved ? claim : []));
    assert.deepEqual(await savedIn(first), ['home/files', 'home/raw']);
    assert.deepEqual(await savedIn(second), ['home/files']);
    const { path } = await findClaim(repository, first, 'home/files');
    assert.equal(await repository.ask('dump', first.id, `${path}/day`), 'monday\n');
    await assert.rejects(findClaim(repository, second, 'home/raw'), /lacks home\/raw/);
  });
