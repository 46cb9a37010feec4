/** `kfs build`: the book as a static site, for any base path, readable with no runner behind it; or as a PDF. */
import { join, resolve } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { repositoryOf } from '../../runner/book/repository.ts';
import type { BuildOptions } from '../../runner/publish/build-site.ts';
import { CHECKOUT, INSTALLED } from '../../runner/state.ts';
import { globals, paint } from '../context.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { progressLine } from '../terminal/progress.ts';

interface Flags {
  base: string;
  site?: string;
  repository?: string;
  out: string;
  pdf?: string | true;
  withPdf?: string;
  withSoftware?: boolean;
  paper: string;
  quiet: boolean;
}

export function register(cli: Command): void {
  cli
    .command('build')
    .option('--base <path>', 'path under which the site will be served, for example /book/', sitePath, '/')
    .addOption(
      new Option('--site <url>', "the site's full address, whose path replaces --base")
        .argParser(siteAddress)
        .conflicts('base'),
    )
    .option(
      '--repository <url>',
      'where readers clone the book (default: as in content/book.yaml)',
      cloneAddress,
    )
    .option(
      '--out <folder>',
      'folder for the site; replaces only the files of an earlier build',
      INSTALLED ? resolve('dist') : join(CHECKOUT, 'dist'),
    )
    .option(
      '--with-pdf <file>',
      'a PDF for the site to offer (default: the one that --pdf has written here, if any)',
    )
    .option('--with-software', "add the built software and the lab's kernel and image, for readers to fetch")
    .addOption(
      new Option(
        '--pdf [file]',
        "write a PDF instead of the site (default: named after the book's title, in the current directory)",
      ).conflicts(['base', 'site', 'out', 'withPdf', 'withSoftware']),
    )
    .addOption(new Option('--paper <size>', 'paper size of the PDF').choices(['a4', 'letter']).default('a4'))
    .option('--quiet', 'print only errors', false)
    .addHelpText('after', HELP)
    .action(async (flags: Flags, command: Command) => {
      const { book, json } = globals(command);
      const started = performance.now();
      const log = flags.quiet || json ? undefined : (text: string) => void process.stderr.write(text);
      const written = await interruptible(signal => write(book, flags, signal, log));
      const seconds = ((performance.now() - started) / 1000).toFixed(1);
      if (json) console.log(JSON.stringify({ ...written, seconds: Number(seconds) }));
      else if (!flags.quiet) console.log(`${paint('green', 'built')} ${written.out} in ${seconds} s`);
    });
}

/** The directories of a URL. A name with a dot before the first slash is a host, and one with .html at the end is a page. */
const PATH = /^(?!\/\/|[^/]*\.|.*\/\.\.?(?:\/|$)|.*\.html?$)[^\s:?#\\"'<>]*$/;

function sitePath(text: string): string {
  if (PATH.test(text)) return text;
  throw new InvalidArgumentError(
    'Write only the path, such as /book/, or give the full address with --site.',
  );
}

function siteAddress(text: string): string {
  if (/^https?:\/\/[^\s@?#]+$/.test(text) && PATH.test(URL.parse(text)?.pathname ?? ':')) return text;
  throw new InvalidArgumentError("Write the public address of the site's directory: https://HOST/PATH/.");
}

function cloneAddress(text: string): string {
  if (repositoryOf(text)) return text;
  throw new InvalidArgumentError(
    'Write the public address of the repository itself: https://HOST/OWNER/NAME, with #BRANCH unless that is main.',
  );
}

const HELP = `
The site is complete without a runner: readers can copy the steps from it. To
run the steps from the page, they use kfs start. The site tells them how to
clone the project if --repository or content/book.yaml names its repository.
Otherwise, it offers the project as an archive.

A PDF takes a few minutes. It needs the Debian packages chromium and
poppler-utils. kfs installs them if that needs no password.

  kfs build                              dist/, for the root of a host
  kfs build --base /book/ --out site     site/, for https://example.org/book/
  kfs build --pdf                        kubernetes-from-scratch.pdf
  kfs build --pdf book.pdf --paper letter
  kfs build --book ~/my-book             a book of your own`;

/** What was written, as `--json` tells it. */
async function write(
  book: string,
  { site, repository, out, pdf, withPdf, withSoftware, paper, ...flags }: Flags,
  signal: AbortSignal,
  log: BuildOptions['log'],
): Promise<{ out: string; base?: string; pages?: number }> {
  if (pdf) {
    const { printBook } = await import('../../runner/publish/pdf/print.ts');
    const file = pdf === true ? undefined : pdf;
    return printBook({ book, paper, repository, file, signal, say: text => log?.(`${text}\n`) });
  }
  const { publishSite } = await import('../../runner/publish/publish-site.ts');
  const base = site ? new URL(site).pathname : flags.base;
  let files: Record<string, string> = {};
  if (withSoftware) {
    const { prepareReleases } = await import('../../cluster/publish/releases.ts');
    files = await prepareReleases(log ? progressLine() : () => {}, signal);
  }
  await publishSite({ book, base, site, repository, out, pdf: withPdf, files, signal, log });
  if (withSoftware)
    log?.(
      "commit content/published.SHA256SUMS, and set `releases` in content/book.yaml to the URL of the site's directory releases\n",
    );
  return { out: resolve(out), base };
}
