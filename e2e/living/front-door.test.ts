/** The steps of the chapter "Your applications" with a real API server, Helm, and Traefik. */
import assert from 'node:assert/strict';
import { dirname } from 'node:path';
import { test } from 'node:test';
import { builtFile } from '../../software/built-file.ts';
import { check, DOOR, run, SITES, withApi } from './door.ts';

const ENV = { CONFORMANCE: dirname(await builtFile('gateway-conformance', 'conformance.test')) };

test('the door serves both kinds of route with a verified certificate, and only for the sites of the plan', async () => {
  const seen = await withApi(
    `${DOOR}${SITES}
say visit hello
say visit news/index.html
head -c 1M /dev/zero | say visit hello/cgi-bin/count --data-binary @-
say curl -so /dev/null -w '%{http_code} %{redirect_url}\\n' -H "Host: hello.$KFS_DOMAIN" http://10.0.0.200/a
say curl -so /dev/null -w '%{http_code}\\n' -H "Host: front-door.$KFS_DOMAIN" http://10.0.0.200/
visit other || say echo "curl $?"

mv "$KFS_PKI/news" passwords
${run('apps-news-manifest')}
diff --recursive passwords "$KFS_PKI/news"

sed -i 's/name: hello, namespace: hello/name: other, namespace: news/' state/cluster.yaml; read_plan
${run('apps-door-rights', 'apps-certificate', 'apps-door')}
retry visit other --no-fail
say visit other --no-fail
say kubectl auth can-i list secrets -n hello --as=system:serviceaccount:front-door:traefik
say kubectl delete namespace hello --dry-run=server
kubectl delete namespace news --dry-run=server || say echo kept`,
    ENV,
  );
  assert.deepEqual(seen, [
    'Hello from your own image.',
    'Hello from your own image.',
    '1048576 bytes',
    '301 https://hello.kfs.home.arpa/a',
    '200',
    'curl 60',
    '404 page not found',
    'no',
    'namespace "hello" deleted (server dry run)',
    'kept',
  ]);
});

test("a conformance test passes against the second Traefik, and only the tests' pods get another image", async () => {
  const seen = await withApi(
    `${DOOR}
kill -KILL $door
mkdir one; cp "$CONFORMANCE/echo-basic" one; place gateway-conformance/1.7.0 "$PWD/one"
stand_in registry-crane 'echo own-echo'
(kfs() { true; }; ${run('apps-conformance-start')})
kubectl patch service traefik -n gateway-conformance-traefik --subresource=status --type=merge \\
  -p '{ "status": { "loadBalancer": { "ingress": [{ "ip": "10.0.0.201" }] } } }'
traefik gateway-conformance-traefik deployment/traefik Gateway
# The tests wait for a pod in each of their namespaces. The chosen one calls none.
for namespace in hello gateway-conformance-{infra,app-backend,web-backend}; do
  kubectl create serviceaccount default -n $namespace
  kubectl run a -n $namespace --image=named
  kubectl patch pod a -n $namespace --subresource=status -p '{ "status": { "phase": "Succeeded" } }'
done
install /dev/stdin one/conformance.test <<< '#!/bin/sh
exec "$CONFORMANCE/conformance.test" "$@" --run-test=HTTPRouteRedirectHostAndStatus --timeout-config-overrides=NamespacesMustBeReady:60'
${run('apps-conformance')}${check('apps-conformance')}
for namespace in gateway-conformance-infra hello; do
  say kubectl run b -n $namespace --image=named --dry-run=server -o jsonpath='{..image}{"\\n"}'
done
say kubectl auth can-i list secrets -n news --as=system:serviceaccount:gateway-conformance-traefik:traefik`,
    ENV,
  );
  assert.deepEqual(seen, ['own-echo', 'named', 'no']);
});

test("Helm installs MetalLB's chart twice, and it names only images of the cluster's registry", async () => {
  const seen = await withApi(
    `${run('apps-helm')}${check('apps-helm')}${run('apps-metallb', 'apps-metallb')}
say kubectl get deploy,ds -A -o jsonpath='{range ..image}{@}{"\\n"}{end}'`,
    ENV,
  );
  assert.deepEqual(
    seen.map(image => image.replace(/:[\d.]+@sha256:00$/, '')),
    ['controller', 'speaker'].map(name => `registry.kfs.home.arpa:5000/metallb-${name}`),
  );
});
