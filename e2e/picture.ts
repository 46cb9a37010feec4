/** `npm run picture`: takes the README's picture of the page Cluster, which plays the recording of a real power cut. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { execa } from 'execa';
import { openChromium } from '../runner/publish/pdf/chromium.ts';
import { CHECKOUT, DEFAULT_STATE } from '../runner/state.ts';

const PICTURE = join(CHECKOUT, 'public', 'pictures', 'readme.png');
/** In the recording, one machine is off by then, and its pods run on the others. */
const SECOND = 125;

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
  // Without the token, the page has no runner.
  await photograph(new URL('/cluster/', JSON.parse(line).url).href);
  console.log(`wrote ${PICTURE}`);
} finally {
  runner.kill('SIGINT');
  await runner.catch(() => {});
  rmSync(state, { recursive: true, force: true });
}

async function photograph(url: string): Promise<void> {
  await using browser = await openChromium(new AbortController().signal);
  const page = await browser.newPage({
    viewport: { width: 1360, height: 1000 },
    deviceScaleFactor: 1.5,
    colorScheme: 'light',
  });
  page.setDefaultTimeout(600_000);
  await page.goto(url);
  await page.getByRole('slider', { name: 'Position' }).fill(String(SECOND));
  await page.addStyleTag({ content: '.kfs-notice-bar { display: none }' });
  await page.getByRole('slider', { name: 'Position' }).blur();
  await page.mouse.move(0, 0);
  await page.screenshot({ path: PICTURE, animations: 'disabled' });
}
