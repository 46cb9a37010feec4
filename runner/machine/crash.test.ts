import assert from 'node:assert/strict';
import { it } from 'node:test';
import { collect, job, onEachHost } from './testing/hosts.ts';
import { anotherProcess } from './testing/process.ts';

/** Code with which another runner starts a job. */
const start = (id: string, script: string): string =>
  `await machine.start(${JSON.stringify(job(script, { id }))});`;

onEachHost('a runner that is killed, on', on => {
  it('leaves its job running, which the next runner finds, follows from the last byte and collects', async () => {
    const script = 'echo first; read -r line; echo "then $line"; exit 6';
    const code = `${start('survivor', script)} await machine.follow('survivor', 0, ({ bytes }) => console.log(Buffer.from(bytes).toString()));`;
    const first = anotherProcess(on.host.recipe, code);
    await first.said('first');
    await first.kill();

    assert.partialDeepStrictEqual(await on.machine.jobs(), [{ id: 'survivor', state: 'running' }]);
    await on.machine.input('survivor', Buffer.from('on\n'));
    const { ending, text } = await collect(on.machine, 'survivor');
    assert.equal(text, 'first\non\nthen on\n');
    assert.ok(ending.how === 'exited' && ending.status === 6);
    let rest = '';
    await on.host.machine().follow('survivor', 7, ({ bytes }) => {
      rest += Buffer.from(bytes).toString();
    });
    assert.equal(rest, 'on\r\nthen on\r\n');
    await on.machine.forget('survivor');
    assert.deepEqual(await on.machine.jobs(), []);
  });

  it('finds the true outcome of what ended while nobody was there', async () => {
    const code = `${start('alone', 'sleep 0.5; echo over; exit 2')} console.log('started'); await new Promise(() => {});`;
    const first = anotherProcess(on.host.recipe, code);
    await first.said('started');
    await first.kill();
    const { ending, text } = await collect(on.machine, 'alone');
    assert.ok(ending.how === 'exited' && ending.status === 2);
    assert.equal(text, 'over\n');
  });

  it('never leaves half a job, at whatever moment it is killed', async () => {
    for (let round = 0; round < 8; round++) {
      const id = `moment-${round}`;
      const script = `echo one; echo two; exit ${round}`;
      const code = `console.log('here'); ${start(id, script)} console.log('started'); await machine.follow('${id}', 0, () => {}); await new Promise(() => {});`;
      const first = anotherProcess(on.host.recipe, code);
      await first.said('here');
      await new Promise(resolve => setTimeout(resolve, round * 40));
      await first.kill();
      await on.machine.start(job(script, { id }));
      const { ending, text } = await collect(on.machine, id);
      assert.ok(ending.how === 'exited' && ending.status === round, JSON.stringify(ending));
      assert.equal(text, 'one\ntwo\n');
    }
  });
});
