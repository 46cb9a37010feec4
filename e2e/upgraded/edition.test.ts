import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { EDITIONS, whyAbsent } from './edition.ts';

const HISTORY = `git init --quiet full
for text in old between new; do git -C full -c user.name=test -c user.email=test@example.org -c commit.gpgSign=false commit --quiet --allow-empty --message "$text"; done
git clone --quiet --depth=1 "file://$PWD/full" shallow
git -C full rev-parse HEAD~2`;

test('a shallow clone is told a command that brings the edition, also to a clone of that clone', t => {
  const folder = tempFolder(t);
  const sh = (script: string) => execaSync('sh', ['-ec', script], { cwd: folder }).stdout;
  const edition = { ...EDITIONS[0]!, commit: sh(HISTORY) };
  const absentIn = (name: string) => whyAbsent(edition, join(folder, name));
  assert.equal(absentIn('full'), undefined);
  sh(
    `cd shallow; ${absentIn('shallow')!.split('Get it with: ')[1]}; git clone --quiet --no-local . ../reader`,
  );
  assert.deepEqual([absentIn('shallow'), absentIn('reader')], [undefined, undefined]);
  assert.doesNotMatch(whyAbsent(EDITIONS[0]!, join(folder, 'full'))!, /--depth/);
});

test('the changelog has each tested edition with its commit, and the edition in package.json', () => {
  const read = (file: string) => readFileSync(join(CHECKOUT, file), 'utf8');
  const sections = read('CHANGELOG.md').toLowerCase().split('\n## ');
  for (const { name, commit } of EDITIONS) {
    const section = sections.find(text => text.startsWith(name.replace('edition-', '').replace('-', ' ')));
    assert.ok(section?.includes(commit.slice(0, 7)), name);
  }
  assert.ok(sections.some(text => text.startsWith(JSON.parse(read('package.json')).version)));
});
