/** The test `databases` of `kfs-status`, with the answers of an API server. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clusterTest } from './machine.ts';

const pod = (namespace: string, status = 'True') => ({
  metadata: { namespace, labels: { 'cnpg.io/cluster': 'db' } },
  status: { conditions: [{ type: 'Ready', status }] },
});
const cluster = (namespace: string, annotations?: object) => ({
  metadata: { namespace, name: 'db', annotations },
  ...{ spec: { instances: 2 }, status: { readyInstances: 2 } },
});
const OPERATOR = pod('cnpg-system');

const status = (...lists: object[][]) => clusterTest('operators-status', 'databases', lists);

test("a database counts by its ready pods, whatever its status says, and a hibernating one doesn't count", async () => {
  const clusters = [cluster('a'), cluster('b', { 'cnpg.io/hibernation': 'on' })];
  assert.deepEqual(await status(clusters, [pod('a'), pod('a')], [OPERATOR]), ['none of 2 lacks instances']);
  assert.deepEqual(await status(clusters, [pod('a'), pod('a', 'False'), pod('c')], []), [
    ...['cause: the operator', 'cause: a/db'],
    ...['the operator is down; a/db has 1 of 2 instances', 'BAD'],
  ]);
});
