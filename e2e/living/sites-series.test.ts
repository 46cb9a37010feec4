/** The steps that switch the sites' certificate as the years pass, with a real API server and Traefik. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { check, DOOR, run, withApi } from './door.ts';
import { steps } from './machine.ts';

test('the job gives Traefik a certificate with months left on any day, and the test reports a job that is overdue', async () => {
  const seen = await withApi(`${DOOR}${steps('apps-certificate-status')}
place "kubernetes/$KFS_VERSION_KUBERNETES" "$KUBERNETES"
stand_in registry-crane 'tar --extract --file=layer.tar --directory=/run/test bin/rotate; echo image'
stand_in kubectl '[[ $* = *" wait "* ]] || exec "$KUBERNETES/kubectl" "$@"'
${run('apps-certificate-job')}${check('apps-certificate-job')}
job() (
  kubectl() { command kubectl --namespace=front-door --as=system:serviceaccount:front-door:sites "$@"; }
  date() { command date --date="$day days" "$@"; }
  . bin/rotate
)
valid_on() {
  openssl s_client -connect 10.0.0.200:443 -servername "news.$KFS_DOMAIN" -verify_hostname "news.$KFS_DOMAIN" \\
    -CAfile "$KFS_PKI/services/anchor.crt" -verify_return_error -attime "$(date --date="$1 days" +%s)" < /dev/null &> /dev/null
}
status() { sed "s/60 \\* 86400/($1 + 60) * 86400/" /run/etc/kfs/cluster.d/sites.sh | sh -eu && say echo ok || say echo BAD; }
status 660; status 680
for day in 549 552 1100 3400; do
  job
  retry valid_on $((day + 170))
  valid_on $((day - 170))
done
status 680
${check('apps-certificate')}
${run('apps-certificate')}
retry valid_on 0`);
  assert.deepEqual(seen, ['ok', 'BAD', 'ok']);
});
