import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { satteri } from '@astrojs/markdown-satteri';
import starlight from '@astrojs/starlight';
import { defineConfig } from 'astro/config';
import { readBenchmark } from './cluster/observe/cis/controls.ts';
import { planJsonSchema } from './cluster/plan/schema.ts';
import { exerciseOrder } from './components/build/exercise-order.ts';
import { firstHardening } from './components/build/hardening.ts';
import { baseLinks, bookSteps, stepsPlugin } from './components/build/integration.ts';
import { readRecord } from './components/build/record.ts';
import { searchIndex } from './components/build/search-index.ts';
import { printRoute } from './components/print/route.ts';
import { bookImports } from './components/site/book-imports.ts';
import { bookModule } from './components/site/book-module.ts';
import { clusterPages } from './components/site/cluster-pages.ts';
import { commandsFor } from './components/site/commands.ts';
import { coverOf } from './components/site/cover.ts';
import { defaultFiles } from './components/site/default-files.ts';
import { glossaryOf } from './components/site/glossary.ts';
import { inlineCode } from './components/site/inline-code.ts';
import { loopbackPorts } from './components/site/loopback.ts';
import { notFoundPage } from './components/site/not-found.ts';
import { openedPorts } from './components/site/opened-ports.ts';
import { shownOutline } from './components/site/outline.ts';
import { fieldsOf } from './components/site/plan-fields.ts';
import { normalBase, siteSettings } from './components/site/settings.ts';
import { sidebarOf } from './components/site/sidebar.ts';
import { startPage } from './components/site/start-page.ts';
import { tables } from './components/site/tables.ts';
import { termsPlugin } from './components/site/terms.ts';
import { readTimes } from './components/site/times.ts';
import { troublesIn } from './components/site/troubles.ts';
import { placeOf, writtenFiles } from './components/site/written-files.ts';
import { readBook } from './runner/book/compile.ts';
import { rolesOf } from './runner/book/hosts.ts';
import { repositoryOf } from './runner/book/repository.ts';
import { requirementsOf } from './runner/publish/release/requirements.ts';

const site = siteSettings();
const read = await readBook(site.book);
const outline = { ...shownOutline(read), ...(site.address && { site: site.address }) };
const isCluster = read.outline.settings.cluster;
const glossary = glossaryOf(site);
const shown = {
  outline,
  digest: read.manifest.digest,
  cover: coverOf(read.manifest, readRecord(site.book)),
  routes: (read.manifest.routes ?? []).map(({ steps: _steps, ...route }) => route),
  troubles: troublesIn(read.manifest),
  glossary,
  files: writtenFiles(read.manifest),
  ports: openedPorts(read.manifest),
  loopback: loopbackPorts(read.chapters.map(({ parsed }) => parsed.source)),
  times: readTimes(site.book, read.manifest),
  requirements: requirementsOf(site.book),
  benchmark: readBenchmark(site.book),
  repository: repositoryOf(site.repository) ?? read.outline.repository,
  sources: Object.fromEntries(read.chapters.map(({ page }) => [page.slug, page.file])),
  downloads: site.downloads,
  commands: await commandsFor(
    read.chapters.map(({ parsed }) => parsed.source),
    site.root,
  ),
  planFields: fieldsOf(planJsonSchema()),
  steps: Object.fromEntries(
    read.manifest.steps.map(step => [step.id, placeOf(step, read.manifest.chapters).href]),
  ),
};
const hasPage = name => existsSync(join(site.docs, name));
const ways = {
  pages: outline.parts
    .flatMap(part => part.chapters)
    .flatMap(({ pages, ...chapter }) =>
      [chapter, ...pages]
        .filter(({ written }) => written)
        .map(({ slug, title }) => ({ slug, title, chapter: chapter.slug, number: chapter.number })),
    ),
  routes: shown.routes.map(({ name, title, pages, ending }) => ({ name, title, pages, ending })),
  chooser: hasPage('outline.mdx') ? 'outline/' : '',
};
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
  markdown: {
    processor: satteri({
      mdastPlugins: [
        stepsPlugin({
          book: site.book,
          hardening: firstHardening(read.manifest.steps),
          roles: rolesOf(read.outline.settings),
        }),
        exerciseOrder,
        termsPlugin(glossary),
        baseLinks(site.base),
      ],
      hastPlugins: [inlineCode, tables],
    }),
  },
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
  ],
  vite: {
    // As a constant, it keeps the cluster's code out of other books' scripts.
    define: { 'import.meta.env.KFS_CLUSTER': JSON.stringify(isCluster) },
    plugins: [bookModule(shown), bookModule({ ways }, 'virtual:ways'), bookImports(site)],
    build: {
      rolldownOptions: {
        onLog(level, log, handler) {
          if (log.code !== 'MODULE_LEVEL_DIRECTIVE') handler(level, log);
        },
      },
    },
  },
});
