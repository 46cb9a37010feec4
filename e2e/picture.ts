/** `npm run picture`: takes the README's picture of the recorded failover, and the cover's picture for shared links. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { openChromium } from '../runner/publish/pdf/chromium.ts';
import { CHECKOUT, DEFAULT_STATE } from '../runner/state.ts';
import { firstLine } from './support/first-line.ts';

const PICTURES = join(CHECKOUT, 'public', 'pictures');
/** The versions would make the picture go stale. */
const ONLY_THE_COVER = `
  header, .begin, .versions, figcaption, .cover ~ * { display: none !important }
  .cover { position: fixed; inset: 0; margin: 0; padding: 0 5rem }
  .exploded { max-height: 560px }`;

const state = mkdtempSync(join(tmpdir(), 'kfs-picture-'));
// Pages that `npm start` has built already needn't be built again.
const sites = join(DEFAULT_STATE, 'site');
mkdirSync(sites, { recursive: true, mode: 0o700 });
symlinkSync(sites, join(state, 'site'));
const words = ['--state', state, 'start', '--json', '--no-open', '--no-lab', '--port', '0'];
const runner = execa(join(CHECKOUT, 'kfs'), words, { stderr: 'inherit', reject: false });
try {
  await photograph(JSON.parse(await firstLine(runner.stdout)).url);
  console.log(`wrote the pictures in ${PICTURES}`);
} finally {
  runner.kill('SIGINT');
  await runner;
  rmSync(state, { recursive: true, force: true });
}

async function photograph(url: string): Promise<void> {
  await using browser = await openChromium(new AbortController().signal);
  const open = async (path: string, width: number, height: number, deviceScaleFactor: number) => {
    const page = await browser.newPage({
      viewport: { width, height },
      deviceScaleFactor,
      colorScheme: 'light',
    });
    page.setDefaultTimeout(600_000);
    // Without the token, the page has no runner.
    await page.goto(new URL(path, url).href, { waitUntil: 'networkidle' });
    return page;
  };

  const cluster = await open('/cluster/', 1360, 1000, 1.5);
  const position = cluster.getByRole('slider', { name: 'Position' });
  // Shortly before the machine returns, its evicted pods run on the others.
  await cluster.getByRole('button', { name: 'Power is back' }).click();
  await position.fill(String(Number(await position.inputValue()) - 2));
  await cluster.addStyleTag({ content: '.kfs-notice-bar { display: none }' });
  await position.blur();
  await cluster.mouse.move(0, 0);
  await cluster.screenshot({ path: join(PICTURES, 'readme.png'), animations: 'disabled' });

  const cover = await open('/', 1200, 630, 1);
  await cover.addStyleTag({ content: ONLY_THE_COVER });
  await cover.screenshot({ path: join(PICTURES, 'share.png'), animations: 'disabled' });
}
