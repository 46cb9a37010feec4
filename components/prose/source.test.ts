/** The quick tests don't build the real book, and a file that has moved would keep it from building. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join, matchesGlob } from 'node:path';
import { test } from 'node:test';
import { CHECKOUT } from '../../runner/state.ts';

const read = (file: string) => readFileSync(join(CHECKOUT, file), 'utf8');

test('<Source> can show every file and region that a page names', () => {
  const patterns = [...read('components/prose/Source.astro').matchAll(/'\.\.\/\.\.\/([^']+)'/g)];
  const pages = globSync('content/docs/**/*.mdx', { cwd: CHECKOUT }).map(read).join('');
  const uses = [...pages.matchAll(/<Source file="([^"]+)"(?: region="([^"]+)")?/g)];
  assert.ok(uses.length > 0);
  for (const [use, file = '', region] of uses) {
    assert.ok(
      patterns.some(([, pattern = '']) => matchesGlob(file, pattern)),
      use,
    );
    assert.ok(!region || new RegExp(`// ?#region ${region}\n`).test(read(file)), use);
  }
});

test('a page that shows a source imports the component', () => {
  for (const page of globSync('content/docs/**/*.mdx', { cwd: CHECKOUT }))
    assert.equal(read(page).includes('<Source '), read(page).includes('import Source '), page);
});
