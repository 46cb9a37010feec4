/** Apart from the other tests of stopping, because it needs sudo without a password. */
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { execa } from 'execa';
import { eventually } from '../../base/testing/eventually.ts';
import { begin, onEachHost } from './testing/hosts.ts';

const tried = execa({ reject: false });
const skip = (await tried`sudo -n true`).failed && 'sudo is missing here, or wants a password';

let seconds = 800_000 + (process.pid % 10_000) * 10;

onEachHost('stopping a job on', on => {
  for (const force of [false, true])
    it(`reaches \`sudo sleep\`${force ? ', with force' : ''}`, { skip }, async () => {
      const command = `sleep ${++seconds}`;
      const script = `sudo ${command} & until pgrep -fx '${command}' >/dev/null; do sleep 0.02; done; echo ready; wait`;
      const { id, ending } = await begin(on.machine, script, 'ready');
      await on.machine.stop(id, force);
      assert.equal((await ending).how, 'stopped');
      await eventually(async () => (await tried`pgrep -fx ${command}`).exitCode === 1);
    });
});
