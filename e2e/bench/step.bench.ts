/**
 * What the whole engine adds to a step `true` on a machine: asked for until recorded, and from a click in Chromium
 * to the first output on the page's WebSocket. Beside plain ssh over a shared connection.
 */

import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { promisify } from 'node:util';
import { ptyShell } from '../../runner/machine/shell.ts';
import { cannotRunSshd } from '../../runner/machine/testing/sshd.ts';
import { openChromium } from '../../runner/publish/pdf/chromium.ts';
import { chromiumPath } from '../../runner/publish/pdf/chromium-path.ts';
import type { Runner } from '../../runner/run/runner.ts';
import { runMessage } from '../../runner/server/testing/server-fixture.ts';
import { statePaths } from '../../runner/state.ts';
import { BookRunner } from '../support/runner.ts';
import { alternately, median, notRun, percentile, print, printLoad, timed } from './support/figures.ts';
import { RIG_BOOK, rigRunner } from './support/rig.ts';
import { openTestbed, type Testbed } from './support/testbed.ts';

const PEER = '`ssh -S … true`';
/** Between two rounds: what a run tidies up in the background is done. */
const PAUSE = 100;

const plainSsh = (testbed: Testbed, ...command: string[]): string[] => [
  ...['-F', testbed.sshd.configFile, '-S', testbed.socket],
  ...[testbed.sshd.name, ...command],
];

async function trueStep(runner: Runner): Promise<void> {
  const { outcome, reason } = await runner.run({ ...runMessage(RIG_BOOK, 'true', 'n1'), by: 'bench' });
  if (outcome !== 'done') throw new Error(reason);
}

async function overhead(testbed: Testbed): Promise<void> {
  const runner = await rigRunner(statePaths(join(testbed.sshd.dir, 'state')), testbed.sshd);
  const rested = async (work: () => Promise<unknown>) => {
    await delay(PAUSE);
    return timed(work);
  };
  const times = await alternately(
    {
      ours: () => rested(() => trueStep(runner)),
      peer: () => rested(() => promisify(execFile)('ssh', plainSsh(testbed, 'true'))),
    },
    { rounds: 40, seconds: 20, warm: 3 },
  );
  await runner.close();
  for (const p of [0.5, 0.9]) {
    const peer = { name: PEER, value: percentile(times.peer, p) };
    const goal = p === 0.5 ? { goal: { beyondPeer: 20 } } : {};
    const value = percentile(times.ours, p);
    const name = `a step \`true\`, asked for until recorded, p${p * 100}`;
    print({ name, value, unit: 'ms', peer, ...goal });
  }
}

/** Milliseconds until plain ssh with a PTY has printed something. */
async function firstOutput(testbed: Testbed): Promise<number> {
  return timed(async () => {
    const size = { columns: 80, rows: 24 };
    const ssh = ptyShell('ssh', ['-tt', ...plainSsh(testbed, 'echo hello')], size, '/');
    await new Promise<void>(resolve => ssh.onData(() => resolve()));
  });
}

const CHAPTER = '---\ntitle: Speed\n---\n\n```sh show="hello" on="first"\necho hello\n```\n';

/** In the page: milliseconds from the next click to the first binary frame after it. */
const WATCH = `
let clicked = 0, done = () => {};
addEventListener('click', () => { clicked = performance.now(); }, true);
const Plain = WebSocket;
window.WebSocket = class extends Plain {
  constructor(...words) {
    super(...words);
    this.addEventListener('message', ({ data }) => {
      if (typeof data === 'string' || clicked === 0) return;
      done(performance.now() - clicked);
      clicked = 0;
    });
  }
};
window.kfsBench = () => new Promise(resolve => { done = resolve; });
`;

async function click(testbed: Testbed): Promise<void> {
  const name = 'click in Chromium to first output on the page, p50';
  if (!existsSync(chromiumPath())) return notRun(name, 'Chromium is missing: sudo apt-get install chromium');
  await using runner = await BookRunner.start({ machines: ['n1'], chapter: CHAPTER });
  await using browser = await openChromium(new AbortController().signal);
  const page = await browser.newPage();
  await page.addInitScript(WATCH);
  await page.goto(runner.at('/part/chapter/'));
  const ours = async () => {
    const took = page.evaluate<number>('window.kfsBench()');
    await page.getByRole('button', { name: /^Run.* hello on / }).click();
    return took.finally(() => delay(3 * PAUSE));
  };
  const times = await alternately(
    { ours, peer: () => firstOutput(testbed) },
    { rounds: 15, seconds: 15, warm: 2 },
  );
  const peer = { name: 'plain `ssh -S -tt … echo`', value: median(times.peer) };
  print({ name, value: median(times.ours), unit: 'ms', peer });
}

const cannot = cannotRunSshd();
if (cannot) notRun('overhead of a step', cannot);
else {
  await using testbed = await openTestbed();
  await overhead(testbed);
  await click(testbed);
  printLoad();
}
