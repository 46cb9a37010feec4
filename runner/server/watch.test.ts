import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../base/testing/eventually.ts';
import { compileBook } from '../book/compile.ts';
import { bookFolder } from '../book/testing/books.ts';
import { prepareSite } from './site-cache.ts';
import { serverFixture } from './testing/server-fixture.ts';
import { fetchRaw } from './testing/visitor.ts';
import { watchBookAndPlan } from './watch.ts';

test('edited pages are served ahead of the others, and a newer edit ends the build', async t => {
  await using fixture = await serverFixture();
  const page = (text: string) => `---\ntitle: Page\n---\n\n${text}\n`;
  const [a, b] = ['content/docs/part/a.mdx', 'content/docs/part/b.mdx'];
  const book = bookFolder(t, { [a]: page('old'), [b]: page('old') });
  let isLast = false;
  const build = async (out: string, signal: AbortSignal, only?: string[]) => {
    if (!only && !isLast) await sleep(60_000, undefined, { signal });
    mkdirSync(out);
    for (const file of only ?? [a]) writeFileSync(join(out, basename(file)), readFileSync(join(book, file)));
  };
  const sources = { checkout: book, book, cache: join(fixture.folder, 'sites') };
  t.after(
    watchBookAndPlan({
      ...{ ...fixture.server, content: join(book, 'content'), planFile: fixture.paths.plan },
      compile: () => compileBook(book),
      loadPlan: () => null,
      rebuild: (signal, only, building) =>
        prepareSite({ ...sources, only, build: (_book, out) => build(out, signal, only) }, building),
    }),
  );
  const visitor = await fixture.page();
  const news = () => visitor.messages.flatMap(message => (message.type === 'site' ? message.site.state : []));
  const get = (path: string) => fetchRaw(fixture.address.port, path);
  for (const [index, file] of [a, b].entries()) {
    writeFileSync(join(book, file), page(`edit ${index}`));
    await eventually(() => news().length === 2 * index + 2);
    assert.equal((await get(`/${basename(file)}`)).body, page(`edit ${index}`));
  }
  assert.equal((await get('/a.mdx')).body, page('edit 0'));
  assert.match(String((await get('/')).headers['content-security-policy']), /sha256-/);
  assert.equal((await get('/')).status, 200, 'the rest comes from the last whole build');
  isLast = true;
  writeFileSync(join(book, b), page('last'));
  await eventually(() => news().length === 7);
  assert.deepEqual(news().slice(-5), ['building', 'ready', 'building', 'ready', 'ready']);
  assert.equal((await get('/')).status, 404);
  assert.equal((await get('/b.mdx')).status, 200, 'a tab from the partial build keeps its files');
});
