/** How soon `kfs` answers, beside a Node that does nothing, and how soon `kfs start` shows the first page and an edit. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { openChromium } from '../../runner/publish/pdf/chromium.ts';
import { unlessGone } from '../../runner/server/site-sources.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { firstLine } from '../support/first-line.ts';
import { BookRunner } from '../support/runner.ts';
import { alternately, median, print, printLoad, timed } from './support/figures.ts';
import { OPTIONS } from './support/options.ts';
import { scratch } from './support/scratch.ts';

// It builds the pages.
await using runner = await BookRunner.start();
await runner.down();

/** Exit status 1 says that something isn't done, and is no failure here. */
const kfs = (word: string) =>
  timed(async () => {
    const result = await execa(join(CHECKOUT, 'kfs'), [word, '--state', runner.state], { reject: false });
    if (result.failed && result.exitCode !== 1) throw result;
  });

const times = await alternately(
  {
    start: () => timed(() => runner.up()).finally(() => runner.down()),
    help: () => kfs('--help'),
    status: () => kfs('status'),
    node: () => timed(() => execa(process.execPath, ['-e', '0'])),
  },
  { rounds: 9, seconds: 25 },
);
const peer = { name: '`node -e 0`', value: median(times.node) };
const name = '`kfs start` the second time, until it prints its address';
print({ name, value: median(times.start), unit: 'ms', peer, goal: { value: 5000 } });
print({ name: '`kfs --help`', value: median(times.help), unit: 'ms', peer });
print({ name: '`kfs status` of this book', value: median(times.status), unit: 'ms', peer });

const ours = await waitsOf(CHECKOUT);
const theirs = OPTIONS.against ? await waitsOf(OPTIONS.against) : undefined;
for (const [wait, name, goal] of [
  ['start', '`kfs start` the first time, until it has served a chapter', 5000],
  ['firstEdit', 'the first edit of one word, until Chromium shows it', 800],
  ['edit', 'each further edit', 800],
] as const)
  for (const time of ['processor', 'elapsed'] as const)
    print({
      ...{ name: `${name}, ${time} time`, value: ours[wait][time], unit: 'ms', goal: { value: goal } },
      ...(theirs && { peer: { name: 'the other checkout', value: theirs[wait][time] } }),
    });
printLoad();

/** With a copy of the checkout's book, so that no edit touches the original. The processor time leaves out Chromium's. */
async function waitsOf(checkout: string) {
  using folder = scratch();
  const book = join(folder.path, 'book');
  for (const name of ['content', 'public'])
    cpSync(join(checkout, name), join(book, name), { recursive: true });
  await using browser = await openChromium(new AbortController().signal);
  const page = await browser.newPage();
  page.setDefaultTimeout(600_000);
  const words = ['start', '--json', '--no-open', '--no-lab', '--port', '0', '--book', book];
  const child = execa(join(checkout, 'kfs'), words, { stderr: 'inherit', reject: false });
  async function cost(work: () => Promise<unknown>) {
    const before = processorMs(child.pid!);
    const elapsed = await timed(work);
    return { elapsed, processor: processorMs(child.pid!) - before };
  }
  try {
    let url = new URL('about:blank');
    const start = await cost(async () => {
      url = new URL(JSON.parse(await firstLine(child.stdout)).url);
      url.pathname = '/one-machine/etcd/';
      await (await fetch(url)).text();
    });
    await page.goto(url.href);
    await page.request.get(`${url.origin}/pagefind/pagefind.js`, { timeout: 0 });
    const file = join(book, 'content', 'docs', 'one-machine', 'etcd.mdx');
    const text = readFileSync(file, 'utf8');
    const edits = [];
    for (const word of ['Aardvark', 'Bison', 'Caribou', 'Dingo', 'Echidna', 'Ferret']) {
      await page.locator('.kfs-row').first().waitFor({ state: 'attached' });
      const [shown, reload] = [page.getByText(word), page.getByRole('button', { name: 'Reload' })];
      const edit = async () => {
        writeFileSync(file, text.replace('\n## ', `\n${word}\n\n## `));
        await shown.or(reload).waitFor();
        if (await reload.isVisible()) await reload.click();
        await shown.waitFor();
      };
      edits.push(await cost(edit));
      // Where every edit costs a whole build, two are enough.
      if (edits[1] && edits[1].processor > 5000) break;
    }
    const [firstEdit, ...later] = edits;
    const middle = (time: keyof typeof start) => median(later.map(edit => edit[time]));
    return {
      start,
      firstEdit: firstEdit!,
      edit: { processor: middle('processor'), elapsed: middle('elapsed') },
    };
  } finally {
    child.kill('SIGINT');
    await child;
  }
}

/** Of a running process and all that it has started. Linux counts hundredths of a second. */
function processorMs(pid: number): number {
  const read = (file: string) => unlessGone(() => readFileSync(`/proc/${pid}/${file}`, 'utf8')) ?? '';
  const ticks = read('stat').split(') ')[1]?.split(' ').slice(11, 15) ?? [];
  const children = read(`task/${pid}/children`).match(/\d+/g) ?? [];
  const parts = [...ticks.map(count => Number(count) * 10), ...children.map(Number).map(processorMs)];
  return parts.reduce((sum, part) => sum + part, 0);
}
