/** The test `gitops` of `kfs-status`, with the answers of an API server. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clusterTest } from './machine.ts';

const object = (kind: string, status: string, message = '', spec = {}) => ({
  ...{ kind, spec, metadata: { namespace: 'n', name: 'a' } },
  status: { lastAppliedRevision: 'main@1', conditions: [{ type: 'Ready', status, message }] },
});

const WELL = {
  running: [{}],
  leases: [{ spec: { renewTime: '2999-01-01T00:00:00.000000Z' } }],
  sources: [object('GitRepository', 'True')],
  kustomizations: [object('Kustomization', 'True')],
  releases: [] as object[],
};

const status = (change: Partial<typeof WELL>) =>
  clusterTest('gitops-status', 'gitops', Object.values({ ...WELL, ...change }));

const BROKEN = { kustomizations: [object('Kustomization', 'False', 'dry-run\nfailed')] };

test('a commit that is being applied is no failure, and one that has failed is a cause of its own', async () => {
  const kustomizations = [object('Kustomization', 'Unknown')];
  assert.deepEqual(await status({ kustomizations }), ['deployed: main@1']);
  assert.deepEqual(await status({ ...BROKEN, releases: [object('HelmRelease', 'False', 'timeout')] }), [
    ...['cause: Kustomization n/a', 'cause: HelmRelease n/a'],
    ...["can't deploy: Kustomization n/a: dry-run failed; HelmRelease n/a: timeout", 'BAD'],
  ]);
});

test('an absent server is told apart from the failures that follow from it', async () => {
  const lines = await status({ ...BROKEN, sources: [object('GitRepository', 'False', 'refused')] });
  assert.deepEqual(lines.slice(1), ["can't fetch the repository: GitRepository n/a: refused", 'BAD']);
});

test("a dead controller's last status doesn't count, unless Flux is suspended", async () => {
  const leases = [{ spec: { renewTime: '2020-01-01T00:00:00.000000Z' } }];
  assert.deepEqual(await status({ leases }), ["kustomize-controller isn't running", 'BAD']);
  assert.match((await status({ ...BROKEN, leases, running: [] })).join(), /^suspended: .* gitops resume$/);
  const releases = [object('HelmRelease', 'False', '', { suspend: true })];
  assert.deepEqual(await status({ releases }), ['suspended: spec.suspend is set in HelmRelease n/a']);
});
