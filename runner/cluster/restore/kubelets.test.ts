import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { testFolder } from '../../../software/testing/folder.ts';
import { statePaths } from '../../state.ts';
import { awaitKubelets } from './kubelets.ts';

const machine = (n: number, roles: string) =>
  `  - { name: n${n}, mac: "52:54:00:00:00:0${n}", address: 10.0.0.1${n}, roles: [${roles}], disk: /dev/sda, data: [/dev/sdb] }\n`;

const PLAN = `name: home
network: { subnet: 10.0.0.0/24, router: 10.0.0.1, workstation: 10.0.0.2 }
api: { address: 10.0.0.10 }
machines:
${machine(1, 'etcd, control, storage, node')}${machine(2, 'storage')}${machine(3, 'storage, node')}`;

const list = (uid?: string) =>
  `echo '${JSON.stringify({ items: uid ? [{ metadata: { uid, namespace: 'book', name: 'writer' } }] : null })}'`;

/** n1 has no pods, n2 is no node, and n3 has one pod. `kubelet` is the shell code that answers for n3. */
function cluster(t: TestContext, kubelet: string) {
  const paths = statePaths(testFolder(t));
  writeFileSync(paths.plan, PLAN);
  mkdirSync(paths.bin, { recursive: true });
  const script = `#!/bin/sh
case $3 in
  *=n1 | */n1/proxy/pods) ${list()} ;;
  *=n3) ${list('new')} ;;
  */n3/proxy/pods) ${kubelet} ;;
  *) exit 1 ;;
esac`;
  writeFileSync(join(paths.bin, 'kubectl'), script, { mode: 0o755 });
  return paths;
}

test('a restore waits for a kubelet that has yet to read its pods', t => {
  const paths = cluster(
    t,
    `if test -e "$0.asked"; then ${list('new')}; else touch "$0.asked"; ${list()}; fi`,
  );
  const told: string[] = [];
  awaitKubelets(paths, line => told.push(line));
  assert.deepEqual(told, ["waiting for the kubelet of n3: it doesn't know the pod book/writer"]);
});

test("a pod of the same name isn't the copy's pod", t => {
  assert.throws(
    () => awaitKubelets(cluster(t, list('old')), () => {}, 0),
    /etcd is restored, but the kubelet of n3 isn't ready: it doesn't know the pod book\/writer/,
  );
});

test("a kubelet that can't be asked isn't ready", t => {
  assert.throws(
    () => awaitKubelets(cluster(t, 'echo connection refused >&2; exit 1'), () => {}, 0),
    /n3 isn't ready: connection refused/,
  );
});
