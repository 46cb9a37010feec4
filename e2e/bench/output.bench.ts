/** 100 MB of output: a step's through journal and page, and a terminal's through the page, beside WeTTY's. */
import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { cannotRunSshd } from '../../runner/machine/testing/sshd.ts';
import { ACK_EVERY, type Replies } from '../../runner/protocol/messages.ts';
import { runMessage } from '../../runner/server/testing/server-fixture.ts';
import { addressOf, Visitor } from '../../runner/server/testing/visitor.ts';
import { alternately, median, notRun, print, printLoad, timed } from './support/figures.ts';
import { FLOOD, floodCommand, RIG_BOOK } from './support/rig.ts';
import { openTestbed } from './support/testbed.ts';
import { cannotGetWetty, startWetty, type Wetty } from './support/wetty.ts';

const TITLE = '100 MB of output over ssh';
const ROUNDS = { rounds: 3, seconds: 20, warm: 0 };
const WAYS = {
  step: 'a step: journal (length and digest right) and page',
  terminal: 'a terminal: page only, like the peer',
};
const megabytes = FLOOD / 1024 / 1024;

const ask = async <T extends keyof Replies>(page: Visitor, type: T, fields: object) =>
  (await page.ask({ type, ...fields })).value as Replies[T];

/** Reads a stream to its end, and acknowledges it as the page does. Resolves with the number of its bytes. */
async function readAll(page: Visitor, stream: number): Promise<number> {
  let [bytes, acked] = [0, 0];
  await page.until(() => {
    for (const frame of page.frames.splice(0)) bytes += frame.bytes.length;
    if (bytes - acked >= ACK_EVERY) {
      acked = bytes;
      page.say({ type: 'ack', stream, offset: bytes });
    }
    return page.messages.some(message => message.type === 'ended' && message.stream === stream);
  });
  return bytes;
}

/** Milliseconds until the page has every byte and the journal its length and digest. */
async function throughStep(page: Visitor): Promise<number> {
  page.messages.length = 0;
  const began = performance.now();
  const over = page.ask(runMessage(RIG_BOOK, 'flood', 'n1'));
  const { run } = await page.until(
    () => page.messages.filter(one => one.type === 'event').find(one => one.cell)?.cell,
  );
  const came = await readAll(page, (await ask(page, 'attach', { run, offset: 0 })).stream);
  await over;
  const took = performance.now() - began;
  const { bytes, sha256, outcome } = await ask(page, 'run.info', { run });
  assert.deepEqual(
    [came, bytes, sha256, outcome],
    [FLOOD, FLOOD, hash('sha256', Buffer.alloc(FLOOD, 'x')), 'done'],
  );
  return took;
}

/** Milliseconds of the same command in a terminal of the page. */
async function throughTerminal(page: Visitor): Promise<number> {
  const { shell } = await ask(page, 'shell.open', { machine: 'n1', size: { columns: 80, rows: 24 } });
  const { stream } = await ask(page, 'attach.shell', { shell, offset: 0 });
  page.type(stream, `${floodCommand(FLOOD)}; exit\n`);
  const took = await timed(async () =>
    assert.ok((await readAll(page, stream)) >= FLOOD, 'bytes are missing'),
  );
  await page.ask({ type: 'shell.close', shell });
  return took;
}

async function throughWetty(wetty: Wetty): Promise<number> {
  const { ms, bytes } = await wetty.read();
  if (bytes < FLOOD) process.stdout.write(`WeTTY lost ${FLOOD - bytes} of ${FLOOD} bytes\n`);
  return ms;
}

const rate = (ms: number): number => (megabytes / ms) * 1000;

const cannot = cannotRunSshd();
if (cannot) notRun(TITLE, cannot);
else {
  await using testbed = await openTestbed();
  const page = new Visitor(addressOf(await testbed.startRig()));
  await page.enter();
  const noPeer = await cannotGetWetty();
  const wetty = noPeer ? undefined : await startWetty(testbed.sshd, floodCommand(FLOOD));
  const works = { step: () => throughStep(page), terminal: () => throughTerminal(page) };
  const times = wetty
    ? await alternately({ ...works, peer: () => throughWetty(wetty) }, ROUNDS)
    : { ...(await alternately(works, ROUNDS)), peer: [] };
  await wetty?.end();
  const beside = wetty && { peer: { name: 'WeTTY', value: median(times.peer) }, goal: { ratio: 1 } };
  for (const [way, name] of Object.entries(WAYS)) {
    const value = median(times[way as keyof typeof WAYS]);
    print({ name: `${TITLE}, ${name} (${rate(value).toFixed(0)} MB/s)`, value, unit: 'ms', ...beside });
  }
  if (noPeer) notRun(`${TITLE}, peer`, noPeer);
  printLoad();
}
