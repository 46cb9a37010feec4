/** What a new reader does: types `npm start`, opens the URL, and clicks. */
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Page } from 'playwright-core';
import { duration } from '../../base/duration.ts';
import { openChromium } from '../../runner/publish/pdf/chromium.ts';
import type { SuiteContext } from '../harness/suite.ts';
import type { BareSystem } from './system.ts';

export interface Reader {
  page: Page;
  open(slug: string): Promise<unknown>;
  /** Waits until the terminal shows this, and returns all that it shows. */
  sees(pattern: RegExp): Promise<string>;
}

const ADDRESS = /http:\/\/127\.0\.0\.1:\d+\/\S*token\S+/;
const TO_ETCD = ['prerequisites', 'roots-of-trust', 'operating-system', 'etcd'];

export async function reading(
  system: BareSystem,
  command: string,
  { signal, output }: SuiteContext,
  work: (reader: Reader) => Promise<void>,
): Promise<void> {
  const runner = system.start(command);
  let [shown, ended] = ['', false];
  runner.stdout.on('data', bytes => {
    shown += bytes;
  });
  void runner.then(() => {
    ended = true;
  });
  const sees = async (pattern: RegExp) => {
    while (!pattern.test(shown)) {
      if (ended) throw new Error(`${command} has ended:\n${shown.slice(-3000)}`);
      await sleep(200, undefined, { signal });
    }
    return shown;
  };
  try {
    const url = new URL((await sees(ADDRESS)).match(ADDRESS)![0]);
    await using browser = await openChromium(signal);
    const page = await browser.newPage({ reducedMotion: 'reduce' });
    page.setDefaultTimeout(180_000);
    const open = (slug: string) => page.goto(Object.assign(url, { pathname: `/${slug}/` }).href);
    await work({ page, open, sees }).finally(() =>
      page.screenshot({ path: join(output, 'last-page.png') }).catch(() => {}),
    );
  } finally {
    runner.stdin.end();
    await runner;
  }
}

export async function proveStep({ page, open }: Reader, slug: string, step: string): Promise<void> {
  await open(slug);
  await page.getByRole('button', { name: `Run ${step} on workstation`, exact: true }).click();
  await page.locator(`kfs-step[data-step="${step}"] .kfs-row[data-status="done"]`).waitFor();
}

/** Waits for the lab, and runs each chapter by its button. The checks of the last one prove that etcd is healthy. */
export async function clickToEtcd(reader: Reader): Promise<void> {
  await timed('the lab', async () => {
    const shown = await reader.sees(/A lab machine is ready|→/);
    if (shown.includes('→')) throw new Error(shown.slice(-3000));
  });
  for (const chapter of TO_ETCD) await timed(chapter, () => runChapter(reader, `one-machine/${chapter}`));
}

async function timed(what: string, work: () => Promise<void>): Promise<void> {
  const begun = Date.now();
  await work();
  process.stdout.write(`  ${what}: ${duration(Date.now() - begun)}\n`);
}

async function runChapter({ page, open }: Reader, slug: string): Promise<void> {
  await open(slug);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const [run, stop, destroy] = [
    button('Run chapter'),
    button('Stop after this step'),
    button('Destroy and run'),
  ];
  await run.click();
  await stop.or(destroy).first().waitFor();
  if (await destroy.isVisible()) {
    await page.getByLabel('Type n1 to go on').fill('n1');
    await destroy.click();
    await stop.waitFor();
  }
  while (await stop.isVisible()) await sleep(3000);
  // The button goes when every step of the chapter is proven.
  await run.waitFor({ state: 'hidden', timeout: 10_000 }).catch(async () => {
    throw new Error(`${slug} isn't proven: ${await page.locator('kfs-chapter').innerText()}`);
  });
}
