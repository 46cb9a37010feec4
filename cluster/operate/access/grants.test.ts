/** What a grant leaves behind when a request fails. `e2e/living/second-person.ts` tests the rest with an API server. */

import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { replaceFile } from '../../../base/replace-file.ts';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { statePaths } from '../../../runner/state.ts';
import { bookKubectl, type Kubectl } from '../../kubernetes/kubectl.ts';
import { parsePlan } from '../../plan/load.ts';
import { ONE } from '../../plan/testing/plans.ts';
import { grant } from './grants.ts';
import { readRequest } from './request.ts';

const paths = statePaths(tempFolder());
replaceFile(join(paths.pki, 'kubernetes/ca.crt'), 'CA');
const file = join(paths.root, 'given');

const account = (name: string) => ({
  metadata: { name, annotations: { 'kfs/person': 'Me', 'kfs/namespace': 'blog' } },
});

const ANSWERS: [RegExp, object][] = [
  [/^get serviceaccounts/, { items: [account('me-old')] }],
  [/^get .*json$/, { items: [] }],
  [/^wait/, { spec: { hard: { 'limits.memory': '2Gi' } }, status: { used: { 'limits.memory': '3G' } } }],
  [/^create --namespace/, account('me-new')],
  [/^create token/, { status: { token: 'SECRET', expirationTimestamp: '2030-01-01T00:00:00Z' } }],
];

async function grantUnless(failing: RegExp) {
  const calls: string[] = [];
  const kubectl: Kubectl = async words => {
    const call = words.join(' ');
    calls.push(call);
    if (failing.test(call)) throw new Error('the API is down');
    if (call.startsWith('--kubeconfig')) throw new Error('shared-namespaces-issue-no-tokens');
    return JSON.stringify(ANSWERS.find(([pattern]) => pattern.test(call))?.[1]) ?? '';
  };
  const cluster = { kubectl, paths, plan: parsePlan(ONE, 'cluster.yaml').plan! };
  const request = readRequest({ for: 'me', namespace: 'blog' });
  const result = await grant(cluster, request, { server: 'https://api', file }).catch(() => undefined);
  assert.doesNotMatch(JSON.stringify([calls, result]), /SECRET/);
  return { result, deleted: calls.flatMap(call => /^delete serviceaccount (\S+)/.exec(call)?.[1] ?? []) };
}

test('a grant that fails halfway leaves no file and no account, and keeps the earlier access', async () => {
  for (const failing of [/^create token/, /^annotate/, /^create --filename/]) {
    assert.deepEqual(await grantUnless(failing), { result: undefined, deleted: ['me-new'] });
    assert.ok(!existsSync(file));
  }
});

test('a grant ends the earlier access, and warns of a quota that is exceeded already', async () => {
  const { result, deleted } = await grantUnless(/^$/);
  assert.deepEqual(deleted, ['me-old']);
  assert.match(result!.warnings.join(), /already uses 3G of limits.memory/);
  assert.deepEqual(await grantUnless(/^$/), { result: undefined, deleted: [] }, 'the file exists now');
});

test("a failed kubectl's output, which may be a token, stays out of the error", async () => {
  replaceFile(join(paths.bin, 'kubectl'), '#!/bin/sh\necho SECRET; echo refused >&2; exit 1\n', 0o755);
  await assert.rejects(bookKubectl(paths)(['create', 'token']), {
    message: 'kubectl create failed: refused',
  });
});
