import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { compileBook } from '../book/compile.ts';
import { CLOSE, MAX_MESSAGE, WINDOW } from '../protocol/messages.ts';
import { testBook } from '../run/testing/book.ts';
import { testPlan } from '../run/testing/plan.ts';
import { CHECKOUT } from '../state.ts';
import { BOOK, type Fixture, runMessage, serverFixture } from './testing/server-fixture.ts';
import type { Visitor } from './testing/visitor.ts';

const ask = runMessage(BOOK, 'alpha');

/** Who has started each run so far. */
const starters = ({ events }: Fixture) =>
  events.flatMap(event => (event.type === 'run.started' ? [event.by] : []));

test('a page learns of the book without its texts, runs a step, and every page sees it done', async () => {
  await using fixture = await serverFixture();
  const [one, two] = [fixture.visit(), fixture.visit()];
  const { book, cells } = await one.enter();
  await two.enter();
  assert.equal(book.steps[0]?.id, 'alpha');
  assert.doesNotMatch(JSON.stringify(book), /echo alpha/);
  assert.equal(cells.length, 2);
  const { value } = await one.ask(ask);
  assert.equal((value as { outcome: string }).outcome, 'done');
  await two.until(() =>
    two.messages.some(message => message.type === 'event' && message.cell?.status === 'done'),
  );
  assert.deepEqual(starters(fixture), ['page']);
});

test('a page of this book is welcomed with at most 50 kB on the wire', async () => {
  await using fixture = await serverFixture(await compileBook(CHECKOUT));
  const visitor = fixture.visit();
  const [[{ socket }]] = await Promise.all([once(visitor.socket, 'upgrade'), visitor.enter()]);
  assert.ok(socket.bytesRead < 50_000, `${socket.bytesRead} bytes`);
});

test('a page that names its steps gets the others in brief, also when the book changes', async () => {
  await using fixture = await serverFixture();
  const [named, other] = [fixture.visit(), fixture.visit()];
  await named.enter(['alpha']);
  await named.ask(ask);
  const brief = { step: 'alpha', status: 'done', subjects: ['workstation'] };
  assert.deepEqual((await other.enter([])).cells[0], brief);
  fixture.server.hub.announceBook();
  assert.deepEqual((await other.hears('book')).cells[0], brief);
  assert.ok('run' in (await named.hears('book')).cells[0]!);
});

const refusals: [string, Record<string, unknown> & { type: string }, string][] = [
  ['an old digest', { ...ask, digest: '0'.repeat(64) }, 'step-changed'],
  ['an unknown step', { ...ask, step: 'omega' }, 'step-unknown'],
  ['a machine that the step is not for', { ...ask, subject: 'node-1' }, 'subject-unknown'],
  ['shell text beside the id', { ...ask, script: 'rm -rf /' }, 'bad-message'],
  ['a run that never was', { type: 'attach', run: 'run-99', offset: 0 }, 'run-unknown'],
  ['stopping a run that never was', { type: 'stop', run: 'run-99', force: false }, 'run-unknown'],
  [
    'a terminal on a machine that is not in the plan',
    { type: 'shell.open', machine: 'evil', size: { columns: 80, rows: 24 } },
    'subject-unknown',
  ],
  ['a terminal that is closed', { type: 'attach.shell', shell: 5, offset: 0 }, 'shell-unknown'],
  [
    'accepting another text',
    { type: 'accept', step: 'alpha', subject: 'workstation', digest: '0'.repeat(64) },
    'step-changed',
  ],
  [
    'a series over another book',
    { type: 'series', what: ['part/first'], book: '0'.repeat(64) },
    'step-changed',
  ],
  ['a series over nothing', { type: 'series', what: ['two'], book: BOOK.digest }, 'step-unknown'],
];
test('each wrong request is refused by name, and nothing runs', async () => {
  await using fixture = await serverFixture();
  const visitor = await fixture.page();
  for (const [title, message, reason] of refusals)
    assert.partialDeepStrictEqual(await visitor.ask(message), { type: 'refused', reason }, title);
  assert.deepEqual(fixture.events, []);
});

test('after the book changed, the digest of the old text is refused and the new one runs', async () => {
  await using fixture = await serverFixture();
  const visitor = await fixture.page();
  const book = testBook({ first: { 'step:alpha': { text: 'echo changed', check: 'true' } } });
  const changed = book.steps[0]!;
  fixture.runner.setManifest(book);
  fixture.server.hub.announceBook();
  assert.equal((await visitor.hears('book')).book.steps[0]?.digestPrefix, changed.digest.slice(0, 12));
  assert.equal((await visitor.ask(ask)).reason, 'step-changed');
  assert.equal((await visitor.ask({ ...ask, digest: changed.digest })).type, 'reply');
});

test('a series with a step that destroys is refused until the machine is named', async () => {
  const wipe = { destroys: 'the disk', text: 'touch wiped', check: 'test -e wiped' };
  const book = testBook({ first: { 'step:wipe': wipe } });
  await using fixture = await serverFixture(book);
  const visitor = await fixture.page();
  const series = { type: 'series', what: ['part/first'], book: book.digest };
  assert.equal((await visitor.ask(series)).reason, 'confirmation-missing');
  assert.equal((await visitor.ask({ ...series, destroy: ['workstation'] })).type, 'reply');
  await visitor.until(() =>
    visitor.messages.some(heard => heard.type === 'series' && heard.series?.state === 'ended'),
  );
  assert.equal(fixture.runner.cell('wipe', 'workstation')?.status, 'done');
});

test('only the values of the variables that the step uses are told', async () => {
  const book = testBook({ first: { 'step:alpha': { text: 'echo $KFS_CLUSTER' } } });
  await using fixture = await serverFixture(book, testPlan(['etcd', 'control', 'storage', 'node']));
  const visitor = await fixture.page();
  const { value } = await visitor.ask({ type: 'values', step: 'alpha', subject: 'workstation' });
  assert.deepEqual(value, { values: { KFS_CLUSTER: 'test' } });
});

test('a message before hello, and another version, end the connection with their own codes', async () => {
  await using fixture = await serverFixture();
  const early = fixture.visit();
  await early.knocked();
  early.say({ type: 'ping', request: 1 });
  assert.equal(await early.closed(), CLOSE.malformed);
  const old = fixture.visit();
  await old.knocked();
  old.say({ type: 'hello', version: 99 });
  assert.equal(await old.closed(), CLOSE.version);
  assert.equal(old.messages[0]?.type === 'refused' && old.messages[0].reason, 'bad-version');
});

test('malformed messages are refused one by one, and a page of nothing else is cut off', async () => {
  await using fixture = await serverFixture();
  const visitor = await fixture.page();
  visitor.socket.send('{');
  visitor.socket.send(Buffer.from([9, 9, 9]));
  await visitor.until(() => visitor.messages.filter(message => message.type === 'refused').length === 2);
  assert.equal((await visitor.ask(ask)).type, 'reply');
  const closed = visitor.closed();
  for (let i = 0; i < 25; i++) visitor.socket.send('nonsense');
  assert.equal(await closed, CLOSE.malformed);
});

test('an oversize message ends its own connection and no other', async () => {
  await using fixture = await serverFixture();
  const [big, other] = [await fixture.page(), await fixture.page()];
  const closed = big.closed();
  big.socket.send('x'.repeat(MAX_MESSAGE + 1));
  assert.equal(await closed, 1009);
  assert.equal((await other.ask(ask)).type, 'reply');
});

test('output with escape sequences, HTML and broken UTF-8 arrives as the bytes it is, in binary frames only', async () => {
  await using fixture = await serverFixture();
  const visitor = await fixture.page();
  const { run, ...step } = await fixture.begin();
  const nasty = Buffer.from('\x1b]0;title\x07<script>alert(1)</script>\xff\xfe\x00', 'latin1');
  const { value } = await visitor.ask({ type: 'attach', run, offset: 0 });
  await step.print(nasty);
  await step.end();
  await visitor.hears('ended');
  const { stream } = value as { stream: number };
  assert.deepEqual(Buffer.concat(visitor.frames.filter(f => f.stream === stream).map(f => f.bytes)), nasty);
  assert.doesNotMatch(JSON.stringify(visitor.messages), /<script|\\u001b/);
});

test('a page that comes back joins at its last byte and gets each byte once', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  await step.print('one ');
  const before = await fixture.page();
  await before.ask({ type: 'attach', run, offset: 0 });
  await before.until(() => before.text(1) === 'one ');
  before.leave();
  await step.print('two ');
  const after = await fixture.page();
  await after.ask({ type: 'attach', run, offset: 4 });
  await step.print('three');
  await step.end();
  assert.equal((await after.hears('ended')).offset, 13);
  assert.equal(after.text(1), 'two three');
  assert.deepEqual(starters(fixture), ['test'], 'joining again starts nothing');
});

test('the last bytes of a long output can be asked for without the rest', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  await step.print(`${'x'.repeat(100_000)}tail`);
  const visitor = await fixture.page();
  const { value } = await visitor.ask({ type: 'attach', run, last: 4 });
  assert.deepEqual(value, { stream: 1, offset: 100_000 });
  await visitor.until(() => visitor.text(1) === 'tail');
});

test('input reaches the run it is for, and an unknown stream is refused', async () => {
  await using fixture = await serverFixture();
  const visitor = await fixture.page();
  const { run, ...step } = await fixture.begin();
  await visitor.ask({ type: 'attach', run, offset: 0 });
  visitor.type(1, 'yes\n');
  visitor.type(77, 'no\n');
  assert.equal((await visitor.hears('refused')).reason, 'stream-unknown');
  visitor.type(1, '.');
  assert.equal(await step.typed('.'), 'yes\n.');
});

test('a page that does not acknowledge holds one window, and gets the rest when it does', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  const total = 8 * WINDOW + 5;
  await step.print(Buffer.alloc(total, 'a'));
  const visitor = await fixture.page();
  await visitor.ask({ type: 'attach', run, offset: 0 });
  await visitor.until(() => visitor.received() === WINDOW);
  assert.equal(
    (await visitor.ask({ type: 'run.info', run })).type,
    'reply',
    'other requests are answered meanwhile',
  );
  assert.equal(visitor.received(), WINDOW);
  await step.end();
  await visitor.catchUp(total);
  visitor.say({ type: 'ack', stream: 1, offset: total });
  assert.equal((await visitor.hears('ended')).offset, total);
});

test('an acknowledgement of what was never sent opens no window', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  await step.print(Buffer.alloc(3 * WINDOW));
  const visitor = await fixture.page();
  await visitor.ask({ type: 'attach', run, offset: 0 });
  visitor.say({ type: 'ack', stream: 1, offset: 3 * WINDOW });
  await visitor.until(() => visitor.text(1).length >= WINDOW);
  await visitor.ask({ type: 'run.info', run });
  assert.equal(visitor.text(1).length, WINDOW);
});

/** Stops reading at the socket, as a page does whose laptop sleeps. */
const fallAsleep = (visitor: Visitor) => visitor.socket.pause();

test('a page that reads nothing at all is cut off, and the others notice nothing', async () => {
  const heading = { text: 'h'.repeat(100_000), anchor: 'h' };
  const book = testBook({ first: { 'step:alpha': { heading, check: 'true' } } });
  await using fixture = await serverFixture(book);
  const [asleep, awake] = [await fixture.page(), await fixture.page()];
  fallAsleep(asleep);
  const { hub } = fixture.server;
  const before = process.memoryUsage().rss;
  while (hub.pages.size === 2) {
    hub.announceBook();
    await new Promise(done => setImmediate(done));
  }
  assert.equal(hub.pages.size, 1);
  assert.ok(process.memoryUsage().rss - before < 200 * 1024 * 1024, 'memory stays bounded');
  assert.equal((await awake.ask(runMessage(book, 'alpha'))).type, 'reply');
});

test('a hundred pages see the same run to its end', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  const visitors = await Promise.all(Array.from({ length: 100 }, fixture.page));
  await Promise.all(visitors.map(visitor => visitor.ask({ type: 'attach', run, offset: 0 })));
  for (let i = 0; i < 50; i++) await step.print(`line ${i}\r\n`);
  await step.end();
  await Promise.all(visitors.map(visitor => visitor.hears('ended')));
  for (const visitor of visitors) assert.match(visitor.text(1), /^line 0\r\n[\s\S]*line 49\r\n$/);
});

test('when the runner stops, pages are told so by the close code', async () => {
  await using fixture = await serverFixture();
  const visitor = await fixture.page();
  const closed = visitor.closed();
  await fixture.server.close();
  assert.equal(await closed, CLOSE.stopping);
});
