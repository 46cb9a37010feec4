import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { isComplete } from '../../runner/events.ts';
import { Book } from '../../runner/run/cells/subjects.ts';
import { TestJournal } from '../../runner/run/testing/test-journal.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { CLUSTER_RULES } from '../plan/for-runner.ts';
import { CLUSTER_VARIABLES, WORKSTATION_VARIABLES } from '../plan/variables.ts';
import { manifest } from '../testing/book.ts';
import { ALL, applications, testPlan } from '../testing/plan.ts';

const PLAN = testPlan(ALL);
const BUILDS = [...CLUSTER_VARIABLES, ...WORKSTATION_VARIABLES]
  .map(({ name }) => name)
  .filter(name => name.startsWith('KFS_BUILD_'));

/** The steps that install it, and those that start what was installed. */
const AGAIN: Record<string, string[]> = {
  KFS_BUILD_KEEPALIVED: [], // only for several machines: see below
  KFS_BUILD_ALL: ['software-build', 'software-download'],
  KFS_BUILD_IMAGES: ['base-image-list', 'base-registry-fill', 'base-pause'],
  KFS_BUILD_ETCD: ['etcd-digests', 'etcd-programs', 'etcd-start', 'storage-ledger'],
  KFS_BUILD_CONTAINERD: ['base-containerd-digests', 'base-containerd-programs', 'base-containerd-start'],
  KFS_BUILD_REGISTRY: ['base-registry-digests', 'base-registry-programs', 'base-registry-start'],
  KFS_BUILD_CRANE: ['base-registry-digests', 'base-registry-programs'],
  KFS_BUILD_KUBERNETES: [
    ...['control-digests', 'control-programs', 'control-apiserver', 'control-managers'],
    ...['node-digests', 'node-programs', 'node-kubelet', 'node-proxy'],
  ],
  KFS_BUILD_CNI: ['node-digests', 'node-programs'],
  KFS_BUILD_COREDNS: ['node-dns'],
  KFS_BUILD_KUBE_NETWORK_POLICIES: ['node-policies'],
  KFS_BUILD_METRICS_SERVER: ['node-metrics'],
  KFS_BUILD_LOCAL_PATH_PROVISIONER: ['storage-provisioner'],
  KFS_BUILD_CSI_RBD: ['storage-driver-digests', 'storage-driver-unit', 'storage-sidecars'],
  KFS_BUILD_CSI_SIDECARS: ['storage-snapshot-kinds', 'storage-sidecars'],
  // Only for the optional chapters.
  KFS_BUILD_HELM: [],
  KFS_BUILD_METALLB: [],
  KFS_BUILD_TRAEFIK: [],
  KFS_BUILD_CLOUDNATIVE_PG: [],
  KFS_BUILD_LEGO: [],
  KFS_BUILD_FLUX: [],
  KFS_BUILD_AGE: [],
  KFS_BUILD_VICTORIA_METRICS: [],
  KFS_BUILD_VICTORIA_LOGS: [],
  KFS_BUILD_NODE_EXPORTER: [],
  KFS_BUILD_KUBE_STATE_METRICS: [],
};

// Here every step has run, and those of the hooks would make the examples skipped.
const book = { ...manifest, hooks: {} };
const builds = (value: string) => Object.fromEntries(BUILDS.map(name => [name, value]));

/** A cluster on which all was done with the first build of everything. */
function finished(plan = PLAN): { journal: TestJournal; stale(): string[] } {
  const journal = new TestJournal(book, plan, CLUSTER_RULES);
  journal.values(builds('first'));
  const places = new Book(book, plan, CLUSTER_RULES);
  for (const { id } of book.steps.filter(({ unless }) => !unless))
    for (const subject of places.subjects(id)) journal.done(id, { subject });
  const stale = () =>
    journal
      .cells()
      .all()
      .flatMap(({ step, status }) => (isComplete(status) ? [] : [step]));
  return { journal, stale };
}

test('the same version built anew makes the steps stale that install and start it, and no other', () => {
  assert.deepEqual(Object.keys(AGAIN).sort(), [...BUILDS].sort());
  const { journal, stale } = finished();
  assert.deepEqual(stale(), []);
  for (const name of BUILDS) {
    journal.values({ ...builds('first'), [name]: 'second' });
    assert.deepEqual(stale(), AGAIN[name], name);
  }
});

test('a rebuilt program that only several machines need is installed and started again on each', () => {
  const { journal, stale } = finished(testPlan(ALL, ALL, ALL));
  assert.deepEqual(stale(), []);
  journal.values({ ...builds('first'), KFS_BUILD_KEEPALIVED: 'second' });
  const onEach = ['scale-keepalived', 'scale-keepalived-digests', 'scale-keepalived-program'];
  assert.deepEqual(stale().sort(), [...onEach, ...onEach, ...onEach, 'scale-keepalived-build'].sort());
});

test('a rebuilt Traefik, or a new site, repeats only the steps of the front door', () => {
  const { journal, stale } = finished({ ...PLAN, applications });
  journal.values({ ...builds('first'), KFS_BUILD_TRAEFIK: 'second' });
  assert.deepEqual(stale(), ['apps-build', 'apps-images', 'apps-gateway-kinds', 'apps-door']);
  journal.values({ ...builds('first'), KFS_SITES: 'photos.home', KFS_SITE_NAMESPACES: 'photos' });
  assert.deepEqual(stale(), [
    'apps-door-rights',
    'apps-certificate',
    'apps-door',
    'apps-names',
    'apps-names-answer',
  ]);
});

test('when these were done again, nothing is left to do', () => {
  const { journal, stale } = finished();
  journal.values(builds('second'));
  for (const step of stale()) {
    const [subject] = new Book(book, PLAN, CLUSTER_RULES).subjects(step);
    journal.done(step, { subject });
  }
  assert.deepEqual(stale(), []);
});

/** Where the book's programs are on a machine. */
const PLACES = ['/etc/kfs', '/usr/local/bin', '/opt/cni/bin'];

for (const step of ['etcd', 'base-containerd', 'base-registry', 'control', 'node'].map(
  name => `${name}-programs`,
))
  test(`the check of ${step} fails when one of its programs is another build than the list says`, t => {
    const machine = tempFolder(t);
    for (const place of PLACES) mkdirSync(join(machine, place), { recursive: true });
    const { text } = book.steps.find(({ id }) => id === step)!.check!;
    const check = PLACES.reduce((script, place) => script.replaceAll(place, join(machine, place)), text);
    const holds = () => spawnSync('bash', ['-euo', 'pipefail', '-c', check]).status === 0;
    const lists = new Set([...text.matchAll(/\/etc\/kfs\/([\w-]+)\.SHA256SUMS/g)].map(([, name]) => name!));
    const install = (build: string, name: string) => {
      const pinned = readFileSync(join(CHECKOUT, 'software/SHA256SUMS'), 'utf8').match(/\S+$/gm) ?? [];
      const programs = pinned.filter(path => path.startsWith(`${name}/`)).map(path => basename(path));
      const folder = join(machine, name === 'cni-plugins' ? '/opt/cni/bin' : '/usr/local/bin');
      for (const program of programs) writeFileSync(join(folder, program), `${build} of ${program}`);
      const digest = (program: string) => createHash('sha256').update(`${build} of ${program}`).digest('hex');
      const sums = programs.map(program => `${digest(program)}  ${program}\n`).join('');
      writeFileSync(join(machine, `/etc/kfs/${name}.SHA256SUMS`), sums);
      return () => writeFileSync(join(machine, `/etc/kfs/${name}.SHA256SUMS`), sums);
    };
    assert.ok(lists.size > 0);
    for (const name of lists) install('first', name);
    assert.equal(holds(), true);
    for (const name of lists) {
      const bringNewList = install('second', name);
      install('first', name);
      bringNewList();
      assert.equal(holds(), false, name);
      install('second', name);
      assert.equal(holds(), true, name);
    }
  });
