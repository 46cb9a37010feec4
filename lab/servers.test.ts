/** A server of the household in a lab whose machine stays off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execa } from 'execa';
import { LabServer } from './servers.ts';
import { inside, noLab, planOf, testLab } from './testing/support.ts';

test('a server ends and starts with its lab, until it is switched off', { skip: noLab }, async t => {
  const { folder, lab } = testLab(t);
  const plan = await planOf(folder, 1, 'uml');
  const address = plan.network.workstation;
  const server = new LabServer(lab.paths, 'echo');
  const order = (word: string) => {
    const program = `net.createServer(s => s.on('error', () => {}).end('${word}')).listen(7000) // ${folder}`;
    return { argv: [process.execPath, '-e', program], address, port: 7000 };
  };
  const answer = () => inside(lab, ['nc.openbsd', '-d', address, '7000'], { reject: false });

  await lab.up({ plan, settings: { disk: 2, data: 1 } });
  await server.switchOn(await lab.insidePid(), order('first'));
  await server.switchOn(await lab.insidePid(), order('second'));
  assert.equal(await answer(), 'second');
  await lab.down();
  await assert.rejects(execa('pgrep', ['--full', `^[^ ]*node -e .*${folder}`]));
  await lab.up({ plan });
  assert.equal(await answer(), 'second');
  await server.switchOff();
  assert.equal(await answer(), '');
  await assert.rejects(
    server.switchOn(await lab.insidePid(), { ...order(''), argv: ['false'] }),
    /didn't start/,
  );
  await lab.down();
  await lab.up({ plan });
  assert.equal(await answer(), '');
});
