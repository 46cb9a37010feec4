/** The admission policy for routes outside the sites' namespaces, with a real API server. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { check, run, withApi } from './door.ts';

test('only a new route for the door, in a namespace without a site, is refused, and the message has the fix', async () => {
  const seen =
    await withApi(`${run('apps-gateway-kinds')}${check('apps-gateway-kinds')}${run('apps-door-rights', 'apps-gateway')}
kubectl create namespace other
ingress() { kubectl create ingress "$@" --rule='a/=a:80'; }
route() {
  kubectl create -n "$1" -f - <<< "---
{ apiVersion: gateway.networking.k8s.io/v1, kind: HTTPRoute, metadata: { name: $2 }, spec: { $3 } }"
}
ingress earlier -n other
${run('apps-route-policy')}${check('apps-route-policy')}
try() { said=$("$@" 2>&1) || said=\${said##*denied request: }; say tail --lines=1 <<< "$said"; }
door='parentRefs: [{ name: front-door, namespace: front-door }]'
try ingress default-class -n other
try route other door "$door"
try ingress site -n hello
try route hello site "$door"
try ingress nginx -n other --class=nginx
try ingress annotated -n other --annotation=kubernetes.io/ingress.class=nginx
try route other own 'parentRefs: [{ name: front-door }]'
try route other none ''
try kubectl label ingress earlier -n other changed=yes`);
  const refusal =
    'the ingress controller serves only the sites of the plan. Add { name: NAME, namespace: other } to applications.sites, and run kfs run';
  assert.deepEqual(
    seen.map(line => line.replace(/^[\w.]+\//, '')),
    [
      ...[refusal, refusal],
      ...['site', 'site', 'nginx', 'annotated', 'own', 'none'].map(name => `${name} created`),
      'earlier labeled',
    ],
  );
});
