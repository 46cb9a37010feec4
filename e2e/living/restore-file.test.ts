/** Which paths `kfs restore file` finds in a repository of the real restic. */
import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import type { Backup, Repository, SavedClaim } from '../../cluster/operate/backup/catalog.ts';
import { planFileRestore } from '../../cluster/operate/backup/restore-file.ts';
import { builtFile } from '../../software/built-file.ts';
import { testFolder } from '../../software/testing/folder.ts';

const RESTIC = await builtFile('restic');

test('a path that a link, a file, or a pipe ends early is explained by that part', async t => {
  const folder = testFolder(t);
  const volume = join(folder, 'volume');
  mkdirSync(join(volume, 'releases/7'), { recursive: true });
  writeFileSync(join(volume, 'releases/7/config'), '');
  const links = {
    current: 'releases/7',
    'releases/last': '7/config',
    mounted: '/data/releases',
    out: '../x',
  };
  for (const [link, target] of Object.entries(links)) symlinkSync(target, join(volume, link));
  await execa('mkfifo', [join(volume, 'releases/pipe')]);
  const options = ['--repo', join(folder, 'repository'), '--insecure-no-password', '--no-cache'];
  const ask = async (...words: string[]) =>
    (await execa(RESTIC, [...options, ...words], { cwd: folder })).stdout;
  await ask('init');
  await ask('backup', 'volume');
  const saved = { claim: 'web/files', path: '/volume' } as SavedClaim;
  const plan = (path: string) =>
    planFileRestore({ ask } as Repository, { id: 'latest' } as Backup, saved, path, folder);

  assert.equal((await plan('releases/7/config')).to, join(folder, 'config'));
  for (const [path, message, next] of [
    ['current/config', /^current .* link to releases\/7$/, /^restore releases\/7\/config instead/],
    ['releases/last', /^releases\/last .* link to 7\/config$/, /^restore releases\/7\/config instead/],
    ['mounted/7', /^mounted .* link to \/data\/releases$/, /mountPath/],
    ['out/', /^out .* link/, /top of its volume/],
    ['releases/7/config/more', /as a file/, /^restore releases\/7\/config$/],
    ['releases/pipe', /special file/, /its directory, releases$/],
    ['releases/8/config', /has no file or directory releases\/8\/config/, /--from/],
  ] as const)
    await assert.rejects(plan(path), { message, next }, path);
});
