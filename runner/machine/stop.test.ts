import assert from 'node:assert/strict';
import { it } from 'node:test';
import { eventually } from '../../base/testing/eventually.ts';
import { begin, job, onEachHost, runJob } from './testing/hosts.ts';
import { commandLines } from './testing/processes.ts';

/** Processes whose command line is exactly this. */
const running = (command: string): number => commandLines().filter(line => line === command).length;

let seconds = 900_000 + (process.pid % 10_000) * 10;

onEachHost('stopping a job on', on => {
  /** Runs a script until it has said `ready`, then stops it. */
  async function stopped(script: string, force: boolean) {
    const { id, seen, ending } = await begin(on.machine, script, 'ready');
    await on.machine.stop(id, force);
    return { ending: await ending, text: seen.text };
  }

  it('is polite first: the script can tidy up, and decides its status', async () => {
    const script = 'trap "echo tidy; exit 9" TERM; echo ready; while :; do sleep 0.05; done';
    const { ending, text } = await stopped(script, false);
    assert.ok(ending.how === 'stopped' && ending.status === 9, JSON.stringify(ending));
    assert.match(text, /tidy/);
  });

  it('with force ends what does not listen', async () => {
    const script = 'trap "" TERM INT HUP; echo ready; while :; do sleep 0.05; done';
    const { id, ending } = await begin(on.machine, script, 'ready');
    await on.machine.stop(id, false);
    await on.machine.stop(id, true);
    assert.partialDeepStrictEqual(await ending, { how: 'stopped', status: 137 });
  });

  for (const force of [false, true]) {
    it(`reaches a child that left the session, and its orphan${force ? ', with force' : ''}`, async () => {
      const command = `sleep ${++seconds}`;
      const orphan = `sleep ${++seconds}`;
      const script = `setsid ${command} & setsid --fork bash -c '${orphan} & wait'; until pgrep -fx '${orphan}' >/dev/null; do sleep 0.02; done; echo ready; wait`;
      const { ending } = await stopped(script, force);
      assert.equal(ending.how, 'stopped');
      await eventually(() => running(command) + running(orphan) === 0);
    });
  }

  /** Processes that ignore whatever can be ignored: in the session; in one of their own; and an orphan without the mark. */
  const deaf = (...commands: string[]): string => {
    const [inside, beside, orphan] = commands.map(command => `trap "" TERM HUP INT; ${command}; :`);
    return [
      `bash -c '${inside}' &`,
      `setsid bash -c '${beside}' &`,
      `bash -c "env -i PATH=$PATH setsid bash -c '${orphan}'; :" &`,
      ...commands.map(command => `until pgrep -fx '${command}' >/dev/null; do sleep 0.02; done`),
      'echo ready; wait',
    ].join('\n');
  };

  for (const how of ['stopped', 'timeout'] as const) {
    it(`ends what ignores the signal, after the script itself has ended: ${how}`, async () => {
      const commands = [1, 2, 3].map(() => `sleep ${++seconds}`);
      const { id, seen, ending } = await begin(
        on.machine,
        deaf(...commands),
        'ready',
        how === 'timeout' ? { timeoutMs: 2500 } : {},
      );
      if (how === 'stopped') await on.machine.stop(id, false);
      const began = Date.now();
      assert.partialDeepStrictEqual(await ending, { how, status: 143 });
      assert.deepEqual(commands.map(running), [0, 0, 0]);
      assert.ok(Date.now() - began < 40_000, `${Date.now() - began} ms`);
      assert.equal(seen.text, 'ready\n');
    });
  }

  it('adds no word of its own to what a script has printed that was killed', async () => {
    assert.partialDeepStrictEqual(await runJob(on.machine, 'echo ready; kill -KILL $$'), {
      ending: { how: 'exited', status: 137 },
      text: 'ready\n',
    });
  });

  it('finds the script even when it comes with the start', async () => {
    const { id, ending } = await begin(on.machine, 'sleep 1000');
    await on.machine.stop(id, false);
    assert.equal((await ending).how, 'stopped');
  });

  it('leaves other jobs alone', async () => {
    const { id, seen, ending } = await begin(on.machine, 'echo ready; read -r _; echo unharmed', 'ready');
    await stopped('echo ready; sleep 1000', true);
    await on.machine.input(id, Buffer.from('\n'));
    assert.partialDeepStrictEqual(await ending, { how: 'exited', status: 0 });
    assert.match(seen.text, /unharmed/);
  });

  it('says nothing else of a job that has ended by itself', async () => {
    const it = job('exit 4');
    await on.machine.start(it);
    const ending = await on.machine.follow(it.id, 0, () => {});
    await on.machine.stop(it.id, true);
    assert.deepEqual(await on.host.machine().follow(it.id, 0, () => {}), ending);
  });
});
