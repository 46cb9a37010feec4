import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { satteri } from '@astrojs/markdown-satteri';
import starlight from '@astrojs/starlight';
import { defineConfig } from 'astro/config';
import { DeferredPages } from './components/build/deferred-pages.ts';
import { exerciseOrder } from './components/build/exercise-order.ts';
import { firstHardening } from './components/build/hardening.ts';
import { baseLinks, bookSteps, stepsPlugin } from './components/build/integration.ts';
import { resident } from './components/build/resident.ts';
import { searchIndex } from './components/build/search-index.ts';
import { printRoute } from './components/print/route.ts';
import { fixedData, textData } from './components/site/book-data.ts';
import { bookImports } from './components/site/book-imports.ts';
import { bookModule, waysModule } from './components/site/book-module.ts';
import { clusterPages } from './components/site/cluster-pages.ts';
import { defaultFiles } from './components/site/default-files.ts';
import { farComponents } from './components/site/far-components.ts';
import { inlineCode } from './components/site/inline-code.ts';
import { notFoundPage } from './components/site/not-found.ts';
import { normalBase, siteSettings } from './components/site/settings.ts';
import { sidebarOf } from './components/site/sidebar.ts';
import { startPage } from './components/site/start-page.ts';
import { tables } from './components/site/tables.ts';
import { termsPlugin } from './components/site/terms.ts';
import { readBook } from './runner/book/compile.ts';
import { rolesOf } from './runner/book/hosts.ts';

const site = siteSettings();
const memory = new Map();
const read = await readBook(site.book, memory);
const isCluster = read.outline.settings.cluster;
const shown = { ...fixedData(site), ...textData(site, read) };
const { outline, glossary } = shown;
const book = bookModule(shown);
const hasPage = name => existsSync(join(site.docs, name));

/** All that this configuration takes from the pages' text. */
const configOf = ({ manifest }, { outline, routes }) => ({
  hardening: firstHardening(manifest.steps),
  ways: {
    pages: outline.parts
      .flatMap(part => part.chapters)
      .flatMap(({ pages, ...chapter }) =>
        [chapter, ...pages]
          .filter(({ written }) => written)
          .map(({ slug, title }) => ({ slug, title, chapter: chapter.slug, number: chapter.number })),
      ),
    routes: routes.map(({ name, title, pages, ending }) => ({ name, title, pages, ending })),
    chooser: hasPage('outline.mdx') ? 'outline/' : '',
  },
});
const { hardening, ways } = configOf(read, shown);

function take(edited) {
  const data = textData(site, edited);
  const fits = isDeepStrictEqual(configOf(edited, data), { hardening, ways });
  if (fits) book.update(data);
  return fits;
}

const processor = satteri({
  mdastPlugins: [
    stepsPlugin({ book: site.book, hardening, roles: rolesOf(read.outline.settings) }),
    exerciseOrder,
    termsPlugin(glossary),
    baseLinks(site.base),
  ],
  hastPlugins: [inlineCode, tables],
});
const deferred = site.assets && new DeferredPages(site.book, read);
const address = outline.site && new URL(outline.site);
const override = name => `./components/overrides/${name}.astro`;

export default defineConfig({
  srcDir: '.',
  publicDir: join(site.book, 'public'),
  outDir: site.out,
  cacheDir: site.cache,
  // For the sitemap and canonical links, if this build is the one at that address.
  site: address && normalBase(address.pathname) === site.base ? address.origin : undefined,
  base: site.base,
  trailingSlash: 'always',
  markdown: { processor: deferred ? deferred.wrap(processor) : processor },
  integrations: [
    bookSteps({ book: site.book }),
    ...(hasPage('index.mdx') || hasPage('index.md') ? [] : [startPage()]),
    ...(isCluster ? [clusterPages()] : []),
    defaultFiles(site.root, isCluster),
    ...(site.print ? [printRoute()] : []),
    notFoundPage(),
    starlight({
      title: outline.title,
      ...(isCluster && {
        description: 'From bare machines to a Kubernetes cluster in which you understand every file.',
      }),
      favicon: '/favicon.svg',
      // `searchIndex` writes the index instead.
      pagefind: false,
      disable404Route: hasPage('404.mdx'),
      markdown: { processedDirs: [site.docs] },
      sidebar: sidebarOf(outline, hasPage('outline.mdx')),
      customCss: [
        'fonts',
        'tokens',
        'prose',
        'frame',
        'step',
        'exercise',
        'listing',
        'fold',
        'term',
        'trouble',
        'picture',
        'cover',
        'print',
      ].map(name => `./styles/${name}.css`),
      components: Object.fromEntries(
        ['Head', 'Header', 'PageTitle', 'Sidebar', 'Footer'].map(name => [name, override(name)]),
      ),
    }),
    searchIndex(glossary),
    ...(deferred ? [resident({ site, book: read, memory, deferred, glossary, take })] : []),
  ],
  vite: {
    // As a constant, it keeps the cluster's code out of other books' scripts.
    define: { 'import.meta.env.KFS_CLUSTER': JSON.stringify(isCluster) },
    plugins: [book.plugin, waysModule(ways), bookImports(site), farComponents()],
    build: {
      rolldownOptions: {
        onLog(level, log, handler) {
          if (log.code !== 'MODULE_LEVEL_DIRECTIVE') handler(level, log);
        },
      },
    },
  },
});
