import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { migratePlan } from '../cluster/migrations/plan.ts';
import { VERSIONS } from '../cluster/plan/versions.ts';
import { choose } from './choose.ts';
import { filesOf, loadComponents } from './component.ts';
import { imagesWithFormer, loadFormer } from './former.ts';
import { imagePath } from './image-list.ts';
import { mirrorPath, OPTIONAL_FILE } from './pinned.ts';
import { readSums } from './sums.ts';

const [current, former] = [loadComponents(), loadFormer()];

test("a former version has today's programs, pinned digests, and a number that a plan can name", async () => {
  const pinned = await readSums(OPTIONAL_FILE);
  for (const one of former) {
    const { name, version, folder } = one;
    assert.deepEqual(filesOf(one), filesOf(choose(current, [name])[0]!));
    assert.ok(readFileSync(join(folder, 'go.mod'), 'utf8').includes(` v${version}\n`), name);
    for (const file of filesOf(one)) assert.ok(pinned[mirrorPath(one, file)], file);
    assert.deepEqual(migratePlan({ versions: { [name]: version } }).dropped, [], name);
  }
});

test('it is built only if it is named with its version', () => {
  const versions = (...names: string[]) =>
    choose(current, names, former).flatMap(({ name, version }) => (name === 'etcd' ? version : []));
  assert.deepEqual(
    [versions(), versions('etcd'), versions('etcd@3.7.2')],
    [[VERSIONS.etcd], [VERSIONS.etcd], ['3.7.2']],
  );
  assert.throws(() => versions('etcd@3.5.0'), { code: 'usage', next: /etcd@3\.7\.2/ });
});

test("its images never take the place of today's", () => {
  const paths = imagesWithFormer(current).map(imagePath);
  assert.ok(paths.includes('images/etcd/3.7.2'));
  assert.equal(new Set(paths).size, paths.length);
});
