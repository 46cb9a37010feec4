/** The pages that `kfs start` serves while an author edits them. */
import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { eventually } from '../../../base/testing/eventually.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { kfsIn, served } from '../../../cluster/testing/kfs.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import { bookFolder, step } from '../../../runner/book/testing/books.ts';
import { buildSite } from '../../../runner/publish/build-site.ts';
import { addressOf, fetchRaw, Visitor } from '../../../runner/server/testing/visitor.ts';

const ONE = `---
title: First
---

import { Badge } from '@astrojs/starlight/components';
import Own from './_Own.astro';

## Greeting

Some words. <Badge text="new" /> <Own />

:::note
An aside.
:::

${step('greet', 'echo hello', 'on="workstation"')}`;
const BOOK = {
  'content/docs/part/01-one.mdx': ONE,
  'content/docs/part/_Own.astro': '<b>own</b><style>b { color: teal }</style><script>console.log(1)</script>',
  'content/docs/part/02-two.mdx': '---\ntitle: Second\n---\n\n![A box](./box.svg)\n',
  'content/docs/part/box.svg': '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>',
  'content/docs/part/03-three.md': '---\ntitle: Third\n---\n\nPlain Markdown.\n',
};

test('an author sees each edit, and the served pages are the published ones', {
  timeout: 600_000,
}, async t => {
  const book = bookFolder(t, BOOK);
  const state = tempFolder(t);
  const { url, port, end } = await served(t, kfsIn(state, { book }), '--port', '0');
  const visitor = new Visitor(addressOf(url));
  await visitor.enter();
  const get = async (path: string) => (await fetchRaw(port, path)).body;
  function edit(from: string, to: string, name = '01-one.mdx') {
    const file = join(book, 'content/docs/part', name);
    visitor.messages.length = 0;
    replaceFile(file, readFileSync(file, 'utf8').replace(from, to));
    const news = () => visitor.messages.flatMap(one => (one.type === 'site' ? one.site : []));
    return visitor.until(() => news().find(({ state }) => state !== 'building'));
  }

  assert.deepEqual(await edit('title: First', 'title: Renamed'), { state: 'ready', edited: ['/part/one/'] });
  assert.match(await get('/part/two/'), /<span>Renamed<\/span>/, 'the sidebar of another page');

  await eventually(async () => (await get('/manifest.json')).includes('Renamed'));
  await edit('An aside.', 'A note.');
  assert.match(await get(/<img[^>]* src="(.*?)"/.exec(await get('/part/two/'))![1]!), /^<svg/);
  await edit('![A box](./box.svg)', 'No image.', '02-two.mdx');

  await edit('## Greeting', '## Salutation');
  assert.match(await get('/part/one/'), /href="#salutation"/);

  for (const wrong of ['<Missing />', '{missing}', '<Term>missing</Term>', '<b>']) {
    const { message = wrong } = await edit('Some words.', `Some words. ${wrong}`);
    assert.match(message, /01-one\.mdx:10\b/);
    assert.match(await get('/part/one/'), /Salutation.*Some words/s);
    assert.equal((await edit(` ${wrong}`, '')).state, 'ready');
  }

  await edit('echo hello', 'echo goodbye');
  const { digest, steps } = await compileBook(book);
  const paths = ['/', '/part/one/', '/part/two/', '/part/three/', '/progress/', '/troubles.json'];
  const rendered = await Promise.all(paths.map(get));
  assert.ok(rendered[1]!.includes(steps[0]!.digest.slice(0, 12)));
  assert.ok(rendered[2]!.includes(digest));

  const out = join(tempFolder(t), 'site');
  await buildSite({ book, base: '/', out });
  const published = (name: string) => readFileSync(join(out, name.replace(/\/$/, '/index.html')), 'utf8');
  assert.deepEqual(rendered, paths.map(published));
  await eventually(async () => (await get('/manifest.json')).includes(digest));
  for (const name of globSync(['**/*.{html,css,js,svg}', 'pagefind/*.json'], { cwd: out }))
    assert.equal(await get(`/${name}`), published(name), name);
  visitor.leave();
  await end();
});
