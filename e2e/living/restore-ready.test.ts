/** The last check of a restore, with the answers of an API server. n1 has no pods, and the worker n4 has one. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { checks, onMachine } from './machine.ts';

const list = (uid?: string) =>
  `echo "${JSON.stringify({ items: uid ? [{ metadata: { uid } }] : null }).replaceAll('"', '\\"')}"`;

/** `kubelet` answers for n4. `down` doesn't respond to ssh, and isn't Ready. */
async function check(kubelet: string, down = 'none'): Promise<string> {
  const script = `stand_in ssh 'test "$4" != ${down}'
stand_in kubectl 'case $3 in
  node/${down}) exit 1 ;;
  node/*) ;;
  *=n1 | */n1/proxy/pods) ${list()} ;;
  *=n4) ${list('new')} ;;
  */n4/proxy/pods) ${kubelet} ;;
esac'
bash -euo pipefail -c "$CHECK" && echo passes || echo fails`;
  const env = { KFS_NODE_MACHINES: 'n1 n4', KFS_CONTROL_MACHINES: 'n1', KFS_SSH_CONFIG: 'none' };
  return (await onMachine(script, { ...env, CHECK: checks('restore-ready') })).join('\n');
}

test('a restore is ready only when each kubelet lists its pods', async () => {
  assert.equal(await check(list('new')), 'passes');
  assert.match(await check(list()), /kubelet of n4 doesn't list.*fails$/s);
  assert.match(await check(list('old')), /kubelet of n4 doesn't list.*fails$/s);
  assert.equal(await check('exit 1'), 'fails');
});

test('a worker that is down is skipped, but a control machine never is', async () => {
  assert.match(await check('exit 1', 'n4'), /n4 is down.*passes$/s);
  assert.equal(await check(list('new'), 'n1'), 'fails');
});
