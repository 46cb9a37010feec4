/** The commands of the workflow for Pages, on a small book, and the result in Chromium. */
import assert from 'node:assert/strict';
import { rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import { openChromium } from '../../runner/publish/pdf/chromium.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { startPages } from './pages.ts';
import { commandsOf } from './workflows.ts';

const REPOSITORY = 'https://forge.test/owner/book';
const BOOK = {
  'content/book.yaml':
    'title: Small\ncluster: true\nparts: [{ slug: part, title: A part, chapters: [{ slug: start }] }]\n',
  'content/docs/index.mdx': `---\ntitle: Small\ntemplate: splash\n---\n
import Cover from '../../components/prose/Cover.astro';\n\n<Cover />\n`,
  'content/docs/part/start.mdx': `---\ntitle: Start\n---\n
import GetProject from '../../../components/prose/GetProject.astro';\n\n<GetProject />\n\nA quorum is a majority.\n`,
  // The workflow runs in a checkout, where the book and the site's folder are the defaults.
  kfs: `#!/bin/sh\ncase $* in *--pdf) ;; *) set -- "$@" --out dist ;; esac\nexec "$CHECKOUT/kfs" --book . "$@"\n`,
};

test('the site works below a path, offers its PDF, and names the repository without an edit', async t => {
  const folder = testFolder(t);
  for (const [file, text] of Object.entries(BOOK)) replaceFile(join(folder, file), text, 0o755);
  const site = join(folder, 'dist');
  const pages = await startPages(site, 'book');
  t.after(pages.close);
  for (const command of commandsOf('pages', 'build'))
    await execa('bash', ['-ec', command], { cwd: folder, env: { CHECKOUT, REPOSITORY, SITE: pages.url } });
  pages.deploy();

  await using browser = await openChromium(t.signal);
  const page = await browser.newPage();
  page.setDefaultTimeout(120_000);
  const failed: string[] = [];
  page.on('response', response => response.status() >= 400 && failed.push(response.url()));
  await page.goto(`${pages.url}/part/start`, { waitUntil: 'networkidle' });
  assert.equal(page.url(), `${pages.url}/part/start/`);
  assert.match(await page.locator('main').innerText(), new RegExp(`git clone ${REPOSITORY}.git`));
  assert.equal(
    await page.locator('[property="og:image"]').getAttribute('content'),
    `${pages.url}/pictures/share.png`,
  );
  await page.goto(pages.url, { waitUntil: 'networkidle' });
  const pdf = await page.request.get(
    new URL((await page.locator('a[href$=".pdf"]').first().getAttribute('href'))!, pages.url).href,
  );
  assert.match(
    (await execa('pdftotext', ['-', '-'], { input: await pdf.body() })).stdout,
    new RegExp(`git clone ${REPOSITORY}.git`),
  );
  assert.deepEqual(failed, []);

  await t.test('without .nojekyll, the same server drops the styles', async () => {
    rmSync(join(site, '.nojekyll'));
    await page.reload();
    assert.match(failed.join(), /\/_astro\//);
  });
  await t.test("the builds wouldn't fit into the site", () => {
    replaceFile(join(site, 'releases', 'all'), '');
    truncateSync(join(site, 'releases', 'all'), 1.9e9);
    assert.throws(pages.deploy, /allows 1 GB/);
  });
});
