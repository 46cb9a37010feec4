/** The test `websites` of `kfs-status`, with the answers of an API server and of Traefik. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onMachine, steps } from './machine.ts';

const ago = (seconds: number) => new Date(Date.now() - seconds * 1000).toISOString().replace(/\.\d+/, '');
const pod = (age: number, status: string, more?: object) => ({
  metadata: { namespace: 'home', creationTimestamp: ago(age), ...more },
  status: { conditions: [{ type: 'Ready', status, lastTransitionTime: ago(age) }] },
});
const route = (name: string, status = 'True') => ({
  spec: { hostnames: [`${name}.test`] },
  status: { parents: [{ conditions: [{ type: 'Accepted', status }] }] },
});
const NAMESPACES = ['front-door', 'home'];
const WELL = {
  door: '200',
  code: '200',
  namespaces: NAMESPACES.map(name => ({ metadata: { name }, status: { phase: 'Active' } })),
  pods: [] as object[],
  bindings: NAMESPACES.map(namespace => ({ metadata: { namespace } })),
  routes: [route('front-door'), route('photos')],
  ingresses: [] as object[],
};

/** Runs the test once for each change, on one machine, and compares its last lines. */
async function assertRounds(...rounds: [Partial<typeof WELL>, string][]): Promise<void> {
  const lines = rounds.map(([change]) => {
    const { door, code, ...lists } = { ...WELL, ...change };
    const json = Object.values(lists).map(items => JSON.stringify({ items }));
    return `door=${door} code=${code} lists='${json.join('')}' round`;
  });
  const script = `${steps('apps-sites-status')}
mkdir -p /run/etc/kubernetes/pki
stand_in curl 'case $* in *front-door.test/) echo front-door/front-door/$door;; *.test/) echo home/photos/$code;; *) echo "$lists";; esac'
round() { sh -eu /run/etc/kfs/cluster.d/websites.sh &> said || printf 'BAD '; tail -n 1 said; }
${lines.join('\n')}`;
  const env = { KFS_DOMAIN: 'test', KFS_SITE_PAIRS: 'front-door/front-door home/photos' };
  assert.deepEqual(
    await onMachine(script, env),
    rounds.map(([, line]) => line),
  );
}

const RESPONDING = 'responding: front-door photos';
const NO_ROUTE = { code: '404', routes: [route('front-door'), route('photos', 'False')] };

test('a site without a route is a failure only if it has had one', () => {
  const ingress = { spec: { rules: [{ host: 'photos.test' }] }, status: { loadBalancer: { ingress: [{}] } } };
  return assertRounds(
    [NO_ROUTE, 'responding: front-door; not deployed yet: photos'],
    [{ code: '404' }, RESPONDING],
    [NO_ROUTE, 'BAD photos has lost its route (deploy it again, or kfs app remove photos)'],
    [{ ...NO_ROUTE, ingresses: [ingress] }, RESPONDING],
  );
});

test('a site needs its namespace and its RoleBinding, even before it is deployed', () =>
  assertRounds(
    [
      { ...NO_ROUTE, namespaces: WELL.namespaces.slice(0, 1) },
      'BAD photos has lost its namespace (kfs restore namespace home)',
    ],
    [
      { bindings: WELL.bindings.slice(0, 1) },
      'BAD photos has lost its RoleBinding (kfs run apps-door-rights --force)',
    ],
  ));

test('only a pod that is being replaced excuses an error, and only for five minutes', () => {
  const starting = 'responding: front-door; starting: photos';
  const bad = 'BAD photos returns 503 (kubectl get pods -n home)';
  const only = (one: object) => ({ code: '503', pods: [one] });
  return assertRounds(
    [only(pod(60, 'False')), starting],
    [only(pod(900, 'True', { deletionTimestamp: ago(0) })), starting],
    [only(pod(400, 'False')), bad],
    [only(pod(60, 'True')), bad],
    [only(pod(60, 'False', { ownerReferences: [{ kind: 'Job' }] })), bad],
    [only(pod(60, 'False', { namespace: 'other' })), bad],
    [{ door: '000', code: '000' }, 'BAD front-door is silent (kubectl get pods -n front-door)'],
  );
});
