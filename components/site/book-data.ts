/** What the pages show of the book as a whole. Components import it from `virtual:book`. */
import { readBenchmark } from '../../cluster/observe/cis/controls.ts';
import { planJsonSchema } from '../../cluster/plan/schema.ts';
import type { CompiledBook } from '../../runner/book/compile.ts';
import { repositoryOf } from '../../runner/book/repository.ts';
import { requirementsOf } from '../../runner/publish/release/requirements.ts';
import { readRecord } from '../build/record.ts';
import { readCommands } from './commands.ts';
import { coverOf } from './cover.ts';
import { glossaryOf } from './glossary.ts';
import { loopbackPorts } from './loopback.ts';
import { openedPorts } from './opened-ports.ts';
import { shownOutline } from './outline.ts';
import { fieldsOf } from './plan-fields.ts';
import type { SiteSettings } from './settings.ts';
import { readTimes } from './times.ts';
import { troublesIn } from './troubles.ts';
import { placeOf, writtenFiles } from './written-files.ts';

/** What no edit of a page can change. */
export const fixedData = (site: SiteSettings) => ({
  glossary: glossaryOf(site),
  requirements: requirementsOf(site.book),
  benchmark: readBenchmark(site.book),
  downloads: site.downloads,
  commands: once(() => readCommands(site.root)),
  planFields: once(() => fieldsOf(planJsonSchema())),
});

/** What follows from the pages' text. It's derived after each edit, so whatever is slow waits for a page that shows it. */
export function textData(site: SiteSettings, read: CompiledBook) {
  const { manifest, chapters } = read;
  return {
    outline: { ...shownOutline(read), ...(site.address && { site: site.address }) },
    digest: manifest.digest,
    cover: coverOf(manifest, readRecord(site.book)),
    routes: (manifest.routes ?? []).map(({ steps: _steps, ...route }) => route),
    troubles: troublesIn(manifest),
    files: once(() => writtenFiles(manifest)),
    ports: openedPorts(manifest),
    loopback: once(() => loopbackPorts(chapters.map(({ parsed }) => parsed.source))),
    times: readTimes(site.book, manifest),
    repository: repositoryOf(site.repository) ?? read.outline.repository,
    sources: Object.fromEntries(chapters.map(({ page }) => [page.slug, page.file])),
    steps: Object.fromEntries(manifest.steps.map(step => [step.id, placeOf(step, manifest.chapters).href])),
  };
}

function once<T>(work: () => T): () => T {
  let result: T | undefined;
  return () => (result ??= work());
}
