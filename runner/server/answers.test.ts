import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Outlet, Pump } from './pump.ts';
import type { Source } from './source.ts';
import { serverFixture } from './testing/server-fixture.ts';
import type { Visitor } from './testing/visitor.ts';

const OLD = 'old question';
const NEW = 'new question';

/** Joins a run whose output has asked something already, and waits until that has come. */
async function join(visitor: Visitor, run: string, more: object = {}): Promise<void> {
  await visitor.enter();
  await visitor.ask({ type: 'attach', run, offset: 0, ...more });
  await visitor.until(() => visitor.text(1).startsWith(OLD));
}

test('a terminal answers what is asked while it looks on, and nothing older', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  await step.print(OLD);
  const visitor = fixture.visit();
  await join(visitor, run);
  visitor.answer(1, 0, 'late');
  await step.print(NEW);
  await visitor.until(() => visitor.text(1).endsWith(NEW));
  visitor.answer(1, OLD.length, 'in time');
  visitor.type(1, ', typed');
  await visitor.ask({ type: 'runs', step: 'alpha', subject: 'workstation' });
  assert.equal(await step.typed('typed'), 'in time, typed');
});

test('the page that began a run answers from its first byte', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  await step.print(OLD);
  const visitor = fixture.visit();
  await join(visitor, run, { began: true });
  visitor.answer(1, 0, 'in time');
  await visitor.ask({ type: 'runs', step: 'alpha', subject: 'workstation' });
  assert.equal(await step.typed('in time'), 'in time');
});

test('a piece of output is old or new, never both', () => {
  const bytes = Buffer.from(OLD + NEW);
  const source: Source = {
    readers: new Set(),
    read: (offset, length) => ({ offset, bytes: bytes.subarray(offset, offset + length) }),
    total: () => bytes.length,
    ended: () => false,
    input: async () => {},
    resize: async () => {},
    acknowledged: () => {},
  };
  const sent: string[] = [];
  const outlet: Outlet = {
    roomy: () => true,
    output: (_stream, _offset, piece) => sent.push(Buffer.from(piece).toString()),
    ended: () => {},
  };
  new Pump(1, source, 0, outlet, OLD.length).kick();
  assert.deepEqual(sent, [OLD, NEW]);
});

test('of several pages that look on, the one that came last answers, and the next when it leaves', async () => {
  await using fixture = await serverFixture();
  const { run, ...step } = await fixture.begin();
  await step.print(OLD);
  const [first, last] = [fixture.visit(), fixture.visit()];
  await join(first, run);
  await join(last, run);
  await step.print(NEW);
  for (const visitor of [first, last]) await visitor.until(() => visitor.text(1).endsWith(NEW));
  first.answer(1, OLD.length, 'first');
  last.answer(1, OLD.length, 'last');
  for (const visitor of [first, last])
    await visitor.ask({ type: 'runs', step: 'alpha', subject: 'workstation' });
  last.say({ type: 'detach', stream: 1 });
  await last.ask({ type: 'runs', step: 'alpha', subject: 'workstation' });
  first.answer(1, OLD.length, 'first');
  await first.ask({ type: 'runs', step: 'alpha', subject: 'workstation' });
  first.type(1, '.');
  assert.equal(await step.typed('.'), 'lastfirst.');
});
