import assert from 'node:assert/strict';
import { existsSync, lstatSync, mkdirSync, mkdtempSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { placeSite, refuseForeign } from './site-folder.ts';

const root = tempFolder();

function folderWith(files: Record<string, string>, folder = mkdtempSync(join(root, 'a'))): string {
  for (const [name, text] of Object.entries(files)) replaceFile(join(folder, name), text);
  return folder;
}
async function build(out: string, files: Record<string, string>): Promise<void> {
  refuseForeign(out);
  await placeSite(folderWith(files), {}, out);
}
const read = (out: string, ...names: string[]) => names.map(name => readFileSync(join(out, name), 'utf8'));

test('a build replaces and removes only what a build has written', async () => {
  const out = folderWith({ '.nojekyll': '', '.git/HEAD': 'own', CNAME: 'own' });
  await build(out, { '.nojekyll': '', 'index.html': '1', 'gone/index.html': '1', 'kept/index.html': '1' });
  folderWith({ 'kept/notes': 'own' }, out);
  await build(out, { 'index.html': '2' });
  assert.deepEqual(read(out, 'index.html', '.git/HEAD', 'CNAME', 'kept/notes'), ['2', 'own', 'own', 'own']);
  assert.ok(!existsSync(join(out, 'gone')) && !existsSync(join(out, 'kept/index.html')));
  await assert.rejects(build(out, { 'index.html': '3', 'kept/notes': '3' }), /didn't write/);
  assert.deepEqual(read(out, 'index.html', 'kept/notes'), ['2', 'own']);
});

test('the site arrives behind a link, and a broken link is refused', async () => {
  const [link, target] = [join(root, 'link'), join(root, 'www')];
  symlinkSync(target, link);
  await assert.rejects(build(link, {}), /is a link/);
  mkdirSync(target);
  await build(link, { 'index.html': '1' });
  assert.deepEqual([lstatSync(link).isSymbolicLink(), ...read(target, 'index.html')], [true, '1']);
});

test("a site of an earlier edition is replaced, but not somebody else's", async () => {
  const ours = folderWith({
    'manifest.json': '',
    'progress/index.html': '',
    '_astro/old.css': '',
    CNAME: 'own',
  });
  await build(ours, { 'index.html': '1' });
  assert.deepEqual(
    [existsSync(join(ours, '_astro')), ...read(ours, 'index.html', 'CNAME')],
    [false, '1', 'own'],
  );
  await assert.rejects(
    build(folderWith({ 'index.html': 'a blog', '_astro/a.css': '' }), {}),
    /no site that kfs/,
  );
});
