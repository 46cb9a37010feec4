/** `npm run picture`: takes the README's picture of the book as it is now, with a real runner and steps that have run. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { openChromium } from '../runner/publish/pdf/chromium.ts';
import { CHECKOUT, DEFAULT_STATE } from '../runner/state.ts';

const PICTURE = join(CHECKOUT, 'public', 'pictures', 'readme.png');
/** Its steps only look at the workstation. */
const PAGE = '/one-machine/prerequisites/';
const STEP = 'tools';

const state = mkdtempSync(join(tmpdir(), 'kfs-picture-'));
// Pages that `npm start` has built already needn't be built again.
const sites = join(DEFAULT_STATE, 'site');
mkdirSync(sites, { recursive: true, mode: 0o700 });
symlinkSync(sites, join(state, 'site'));
const kfs = (...words: string[]) =>
  execa(join(CHECKOUT, 'kfs'), ['--state', state, ...words], { stderr: 'inherit' });
const runner = kfs('start', '--json', '--no-open', '--no-lab', '--port', '0');
try {
  const [line] = await Promise.race([
    once(createInterface(runner.stdout), 'line'),
    runner.then(() => ['{}']),
  ]);
  const url = new URL(JSON.parse(line).url);
  await kfs('run', 'before/how-to-read');
  url.pathname = PAGE;
  await photograph(url.href);
  console.log(`wrote ${PICTURE}`);
} finally {
  runner.kill('SIGINT');
  await runner.catch(() => {});
  rmSync(state, { recursive: true, force: true });
}

async function photograph(url: string): Promise<void> {
  await using browser = await openChromium(new AbortController().signal);
  const page = await browser.newPage({
    viewport: { width: 1360, height: 800 },
    deviceScaleFactor: 1.5,
    colorScheme: 'light',
  });
  page.setDefaultTimeout(600_000);
  await page.goto(url);
  const step = page.locator(`kfs-step[data-step="${STEP}"]`);
  await step.getByRole('button', { name: `Run ${STEP} on workstation`, exact: true }).click();
  await step.locator('.kfs-row[data-status="done"]').waitFor();
  await page.addStyleTag({ content: '.kfs-notice-bar { display: none }' });
  await step.evaluate(element => element.scrollIntoView({ block: 'center' }));
  await page.mouse.move(0, 0);
  await page.screenshot({ path: PICTURE, animations: 'disabled' });
}
