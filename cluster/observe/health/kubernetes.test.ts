import assert from 'node:assert/strict';
import { copyFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { sshMachine } from '../../../runner/machine/ssh.ts';
import { cannotRunSshd, TestSshd } from '../../../runner/machine/testing/sshd.ts';
import { fullState } from '../../pki/testing/lab.ts';
import { lab } from '../../testing/plan.ts';
import { askKubernetes } from './kubernetes.ts';
import { startApiServer } from './testing/api-server.ts';

test('nodes and pods come through ssh, and only from a server of the right CA', {
  skip: cannotRunSshd(),
}, async t => {
  const paths = fullState();
  const sshd = await TestSshd.start();
  const machine = sshMachine(sshd);
  const stopApi = await startApiServer(paths, lab());
  t.after(async () => {
    stopApi();
    await machine.close();
    await sshd.stop();
  });
  const ask = () => askKubernetes(machine, paths, t.signal);

  const { nodes, pods } = await ask();
  assert.partialDeepStrictEqual(
    nodes,
    ['n1', 'n2', 'n3'].map(name => ({ name, ready: true })),
  );
  assert.partialDeepStrictEqual(pods, [{ namespace: 'kube-system', ready: true, node: 'n2' }]);
  copyFileSync(join(paths.pki, 'etcd/ca.crt'), join(paths.pki, 'kubernetes/ca.crt'));
  await assert.rejects(ask(), /certificate/);
  stopApi();
  await assert.rejects(ask(), /accepts no connection/);
});
