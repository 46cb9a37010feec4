import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { it } from 'node:test';
import { eventually } from '../../base/testing/eventually.ts';
import type { Job } from './machine.ts';
import { job, onEachHost, Recorder } from './testing/hosts.ts';
import { isAlive } from './testing/processes.ts';

onEachHost('a job whose supervisor is killed, on', on => {
  /** Resolves once the script runs. */
  async function started(rest: string, more?: Partial<Job>) {
    const made = job(`echo "pid $$."; ${rest}`, more);
    const at = (file: string) => join(on.host.root, 'jobs', made.id, file);
    await on.machine.start(made);
    const said = () => /pid (\d+)\./.exec(readFileSync(at('out'), 'utf8'))?.[1];
    await eventually(() => said() !== undefined);
    const kill = (...files: string[]) => {
      for (const pid of files.map(file => Number(readFileSync(at(file), 'utf8'))))
        process.kill(pid, 'SIGKILL');
    };
    const seen = new Recorder();
    return {
      id: made.id,
      at,
      kill,
      seen,
      script: Number(said()),
      end: () => on.machine.follow(made.id, 0, seen.sink),
    };
  }

  it('still runs, and ends with its own status and all its output', async () => {
    const { id, kill, seen, end } = await started('read -r line; echo "then $line"; exit 6');
    const ending = end();
    await seen.until('pid');
    kill('pid');
    assert.equal((await on.machine.jobs()).find(one => one.id === id)?.state, 'running');
    await assert.rejects(on.machine.forget(id));
    await on.machine.input(id, Buffer.from('on\n'));
    assert.partialDeepStrictEqual(await ending, { how: 'exited', status: 6 });
    assert.match(seen.text, /then on\n$/);
  });

  it('has its status if it ended before anybody noticed', async () => {
    const { id, at, kill, script } = await started('read -r _; exit 6');
    // This runner's channel would notice at once.
    await on.machine.close();
    on.machine = on.host.machine();
    kill('pid');
    writeFileSync(at('in'), '\n');
    await eventually(() => !isAlive(script) && existsSync(at('main')));
    assert.partialDeepStrictEqual(await on.machine.follow(id, 0, () => {}), { how: 'exited', status: 6 });
  });

  it('can be stopped, and keeps its limit', async () => {
    const stopped = await started('sleep 1000');
    stopped.kill('pid');
    await on.machine.stop(stopped.id, false);
    assert.equal((await stopped.end()).how, 'stopped');
    const slow = await started('sleep 1000', { timeoutMs: 3000 });
    slow.kill('pid');
    assert.equal((await slow.end()).how, 'timeout');
    assert.deepEqual([stopped.script, slow.script].filter(isAlive), []);
  });

  it('leaves nothing running if its terminal is killed', async () => {
    for (const victims of [['terminal'], ['pid', 'terminal', 'stage']]) {
      const { kill, script, end } = await started("trap '' HUP; sleep 1000");
      kill(...victims);
      const ending = await end();
      assert.ok(ending.how === 'interrupted' ? ending.killed : ending.status !== 0, JSON.stringify(ending));
      assert.ok(!isAlive(script));
    }
  });

  it('was interrupted by a restart if the boot id differs, also with a torn status', async () => {
    const { id, at, end, seen } = await started('true');
    await end();
    writeFileSync(at('status'), 'exited 0 1');
    const ending = () => on.machine.follow(id, 0, () => {});
    assert.deepEqual(await ending(), { how: 'interrupted', bytes: seen.bytes.length, killed: true });
    writeFileSync(at('job'), readFileSync(at('job'), 'utf8').replace(/^\S+/, 'another-boot'));
    assert.deepEqual(await ending(), { how: 'interrupted', bytes: seen.bytes.length });
  });
});
