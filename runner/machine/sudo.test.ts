/** Apart from the other tests of stopping, because it needs sudo without a password. */
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { execa } from 'execa';
import { job, onEachHost, Recorder } from './testing/hosts.ts';
import { eventually } from './testing/sshd.ts';

const tried = execa({ reject: false });
const skip = (await tried`sudo -n true`).failed && 'sudo is missing here, or wants a password';

let seconds = 800_000 + (process.pid % 10_000) * 10;

onEachHost('stopping a job on', on => {
  for (const force of [false, true])
    it(`reaches \`sudo sleep\`${force ? ', with force' : ''}`, { skip }, async () => {
      const command = `sleep ${++seconds}`;
      const sleeper = job(
        `sudo ${command} & until pgrep -fx '${command}' >/dev/null; do sleep 0.02; done; echo ready; wait`,
      );
      const seen = new Recorder();
      await on.machine.start(sleeper);
      const ending = on.machine.follow(sleeper.id, 0, seen.sink);
      await seen.until('ready');
      await on.machine.stop(sleeper.id, force);
      assert.equal((await ending).how, 'stopped');
      await eventually(async () => (await tried`pgrep -fx ${command}`).exitCode === 1);
    });
});
