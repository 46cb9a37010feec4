import assert from 'node:assert/strict';
import { test } from 'node:test';
import { LONGEST_TRACE_MS, newNamespace, removeAbandoned } from './namespace.ts';

test("only old namespaces of traces are removed, by the server's clock", async () => {
  const date = Date.parse('2001-01-01T12:00:00Z');
  const [old, running] = [newNamespace(), newNamespace()];
  const ages = { [old]: 3_600_000, [running]: LONGEST_TRACE_MS, 'kfs-trace-mine': 3_600_000 };
  const items = Object.entries(ages).map(([name, age]) => ({
    metadata: { name, creationTimestamp: new Date(date - age).toISOString() },
  }));
  const requests: string[] = [];
  const send = async (method: string, path: string) => {
    requests.push(`${method} ${decodeURIComponent(path)}`);
    return { value: { items }, date };
  };
  await removeAbandoned({ send });
  assert.deepEqual(requests, [
    'GET /api/v1/namespaces?labelSelector=app.kubernetes.io/managed-by=kfs-trace',
    `DELETE /api/v1/namespaces/${old}`,
  ]);
});
