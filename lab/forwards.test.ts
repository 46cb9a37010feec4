/** A port on loopback that leads to a server in a lab whose machine stays off. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { forward, LOOPBACK } from './forwards.ts';
import { LabServer } from './servers.ts';
import { noLab, planOf, testLab } from './testing/support.ts';

const ECHO = "net.createServer({ allowHalfOpen: true }, s => s.on('error', () => {}).pipe(s)).listen(7000)";

test('a forward avoids a port in use, ends with its lab, and comes back at the same port', {
  skip: noLab,
}, async t => {
  const { folder, lab } = testLab(t);
  const other = createServer().listen(0, LOOPBACK);
  await once(other, 'listening');
  t.after(() => other.close());
  const plan = await planOf(folder, 1, 'uml');
  const target = { address: plan.network.workstation, port: 7000 };
  const wanted = { ...target, outside: (other.address() as AddressInfo).port };
  const long = 'x'.repeat(2 ** 20);
  const echo = (port: number) => text(connect(port, LOOPBACK).end(long));

  await lab.up({ plan, settings: { disk: 2, data: 1 } });
  const port = await forward(lab.paths, await lab.insidePid(), wanted);
  assert.notEqual(port, wanted.outside);
  assert.equal(await echo(port).catch(() => ''), '');
  const order = { ...target, argv: [process.execPath, '-e', ECHO] };
  await new LabServer(lab.paths, 'echo').switchOn(await lab.insidePid(), order);
  assert.equal(await forward(lab.paths, await lab.insidePid(), wanted), port);
  assert.equal(await echo(port), long);
  await lab.down();
  await assert.rejects(echo(port), /ECONNREFUSED/);
  await lab.up({ plan });
  assert.equal(await echo(port), long);
});
