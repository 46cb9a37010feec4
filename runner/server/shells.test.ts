import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { eventually } from '../../base/testing/eventually.ts';
import { WINDOW } from '../protocol/messages.ts';
import { RELAY, Relay } from './testing/relay.ts';
import { BOOK, type Fixture, runMessage, serverFixture } from './testing/server-fixture.ts';

const MIB = 1024 * 1024;

/** A page opens a terminal on the workstation, whose login shell is the relay. */
async function openTerminal(t: TestContext, fixture: Fixture) {
  process.env.SHELL = join(fixture.folder, 'relay');
  writeFileSync(process.env.SHELL, `#!/bin/bash\n${RELAY}`, { mode: 0o755 });
  const visitor = await fixture.page();
  const open = { type: 'shell.open', machine: 'workstation', size: { columns: 80, rows: 24 } };
  assert.deepEqual((await visitor.ask(open)).value, { shell: 1 });
  const shell = await Relay.in(fixture.paths.work);
  process.env.SHELL = '/bin/bash';
  t.after(() => shell.end());
  return { visitor, shell, session: fixture.server.hub.shells.get(1) };
}

test('a terminal lives on when its page is reloaded, and is joined again where it was', async t => {
  await using fixture = await serverFixture();
  const { visitor: before, shell } = await openTerminal(t, fixture);
  await before.ask({ type: 'attach.shell', shell: 1, offset: 0 });
  before.type(1, 'ls\r');
  await shell.print('one ');
  await before.until(() => before.text(1) === 'one ');
  assert.equal(await shell.typed('\r'), 'ls\r');
  before.leave();
  await shell.print('two');
  const after = fixture.visit();
  assert.deepEqual((await after.enter()).shells, [{ id: 1, machine: 'workstation', ended: false }]);
  await after.ask({ type: 'attach.shell', shell: 1, offset: 4 });
  await after.until(() => after.text(1) === 'two');
});

test('a program that prints more than its page shows is held up, and goes on when the page has caught up', async t => {
  await using fixture = await serverFixture();
  const { visitor, shell, session } = await openTerminal(t, fixture);
  await visitor.ask({ type: 'attach.shell', shell: 1, offset: 0 });
  const total = 3 * WINDOW;
  const printed = shell.print(Buffer.alloc(total, 'a'));
  await visitor.until(() => visitor.received() > MIB / 2);
  // While a whole step runs, a program that nothing holds up would print the rest.
  await visitor.ask(runMessage(BOOK, 'alpha'));
  assert.ok(session.total() < MIB);
  await visitor.catchUp(total);
  await printed;
});

test('when nobody looks, the newest mebibyte is kept and the program is not held up', async t => {
  await using fixture = await serverFixture();
  const { visitor, shell, session } = await openTerminal(t, fixture);
  await shell.print(Buffer.alloc(3 * MIB, 'a'));
  await eventually(() => session.total() === 3 * MIB);
  await visitor.ask({ type: 'attach.shell', shell: 1, offset: 0 });
  const { offset } = await visitor.until(() => visitor.frames[0]);
  // Output is dropped in the pieces in which it came.
  assert.ok(offset >= 2 * MIB && offset <= 2 * MIB + 64 * 1024, `the gap shows in the offset ${offset}`);
});

test('closing a terminal ends its program and every page sees it', async t => {
  await using fixture = await serverFixture();
  const other = await fixture.page();
  const { visitor, shell } = await openTerminal(t, fixture);
  assert.ok(shell.isRunning());
  await visitor.ask({ type: 'shell.close', shell: 1 });
  await eventually(() => !shell.isRunning());
  await other.until(() =>
    other.messages.some(message => message.type === 'shells' && message.shells.length === 0),
  );
});
