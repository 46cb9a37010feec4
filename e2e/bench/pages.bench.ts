/** Every kind of page in Chromium, with an empty cache and a runner, on a small and a large input. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdirSync, symlinkSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { execa } from 'execa';
import { chromium } from 'playwright-core';
import { ensurePackages } from '../../base/host-packages.ts';
import { SOCKET_PATH } from '../../runner/protocol/messages.ts';
import { chromiumPath } from '../../runner/publish/pdf/chromium-path.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { CHROMIUM } from '../harness/packages.ts';
import { firstLine } from '../support/first-line.ts';
import { notRun, printLoad, told } from './support/figures.ts';
import { finished, type Input, machines, steps } from './support/inputs.ts';
import { isWanted, OPTIONS } from './support/options.ts';
import { scratch } from './support/scratch.ts';

const CHAPTER = '/one-machine/etcd/';
const CHAPTER_KB = 50;
const TOOLS = ['/progress/', '/trouble/', '/plan/', '/certificates/', '/cluster/', '/machine/'];
const PAGES: [Input, string[]][] = [
  [finished(3), ['/', '/outline/', CHAPTER, '/appendices/reference/', ...TOOLS]],
  [machines(200), [CHAPTER]],
  [finished(200), [CHAPTER, ...TOOLS]],
  [steps(7000), ['/part/page-1/', '/progress/']],
];

/** The pages Cluster and Machine never fall silent, so each page is watched for the same time after it has connected. */
const WATCHED_MS = 3000;

/** Counts the server's bytes on the wire. Chromium itself reports a WebSocket's only after it has inflated them. */
async function openRelay(port: number) {
  const bytes = { http: 0, socket: 0 };
  const relay = createServer(page =>
    page
      .on('error', () => {})
      .once('data', request => {
        const kind = String(request).startsWith(`GET ${SOCKET_PATH} `) ? 'socket' : 'http';
        const server = connect(port, '127.0.0.1').on('data', data => (bytes[kind] += data.length));
        server.write(request);
        pipeline(page, server, page, () => {});
      }),
  );
  await once(relay.listen(0, '127.0.0.1'), 'listening');
  return { bytes, port: (relay.address() as AddressInfo).port, [Symbol.dispose]: () => void relay.close() };
}

async function measurePages(checkout: string, input: Input, paths: string[], sites: string): Promise<void> {
  using folder = scratch();
  const options = await input.make(folder.path);
  mkdirSync(sites, { recursive: true });
  symlinkSync(sites, join(folder.path, 'site'));
  const words = ['start', '--json', '--no-open', '--no-lab', '--port', '0', ...options];
  const runner = execa(join(checkout, 'kfs'), words, { stderr: 'inherit', reject: false });
  await using _ended = {
    [Symbol.asyncDispose]: async () => void (await Promise.all([runner.kill(), runner])),
  };
  const line = await firstLine(runner.stdout);
  const { origin, hash, port } = URL.parse(JSON.parse(line).url) ?? assert.fail(`kfs start: ${line}`);
  using relay = await openRelay(Number(port));
  const args = [`--host-resolver-rules=MAP 127.0.0.1:${port} 127.0.0.1:${relay.port}, MAP * ~NOTFOUND`];
  await using browser = await chromium.launch({ executablePath: chromiumPath(), args });
  for (const path of paths) {
    await using context = await browser.newContext();
    context.setDefaultTimeout(300_000);
    const page = await context.newPage();
    const devtools = await context.newCDPSession(page);
    await devtools.send('Performance.enable', { timeDomain: 'threadTicks' });
    Object.assign(relay.bytes, { http: 0, socket: 0 });
    let inflated = 0;
    const welcomed = new Promise(resolve =>
      page.on('websocket', socket =>
        socket.on('framereceived', ({ payload }) => {
          inflated += payload.length;
          resolve(payload);
        }),
      ),
    );
    const response = await page.goto(`${origin}${path}${hash}`);
    if (!response?.ok()) {
      notRun(`  ${path}`, `status ${response?.status()}`);
      if (checkout === CHECKOUT) process.exitCode = 1;
      continue;
    }
    await Promise.race([welcomed, delay(60_000, undefined, { ref: false })]);
    assert.ok(inflated > 0, `${path} hasn't connected to the runner`);
    await delay(WATCHED_MS);
    const { metrics } = await devtools.send('Performance.getMetrics');
    const ms = (name: string) => `${(1000 * metrics.find(one => one.name === name)!.value).toFixed(0)} ms`;
    const kB = (bytes: number) => `${(bytes / 1000).toFixed(0)} kB`;
    const { http, socket } = relay.bytes;
    const parts = [
      `HTTP ${kB(http)}`,
      `WebSocket ${kB(socket)} (${kB(inflated)} inflated)`,
      `scripts ${ms('ScriptDuration')} of the main thread's ${ms('TaskDuration')}`,
      ...(path === CHAPTER ? [told(`≤ ${CHAPTER_KB} kB`, socket <= 1000 * CHAPTER_KB)] : []),
    ];
    console.log(`  ${path.padEnd(24)} ${parts.join('; ')}`);
  }
}

await ensurePackages([CHROMIUM], console.log);
using sites = scratch();
for (const [input, all] of PAGES) {
  const paths = all.filter(path => isWanted(`${path}: ${input.name}`));
  if (paths.length === 0) continue;
  console.log(input.name);
  await measurePages(CHECKOUT, input, paths, join(sites.path, 'ours'));
  if (!OPTIONS.against) continue;
  console.log(`${input.name}, in the other checkout`);
  await measurePages(OPTIONS.against, input, paths, join(sites.path, 'other'));
}
printLoad();
