/** The chapter on public certificates with the real lego, Pebble, Knot, API server, and Traefik. */

import assert from 'node:assert/strict';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import {
  credentialsFor,
  directoryUrl,
  LAB_DOMAIN,
  prepareKnot,
  preparePebble,
  rootUrl,
} from '../../cluster/in-lab/acme-servers.ts';
import { builtFile } from '../../software/built-file.ts';
import { check, DOOR, run, SITES, withApi } from './door.ts';

const ADDRESS = '10.0.0.20';

/** Knot has port 53 here, so lego finds the zone's own name server as it does at a real provider. */
const SERVERS = `
echo 'nameserver ${ADDRESS}' > resolv.conf; mount --bind resolv.conf /etc/resolv.conf
env --chdir="$SERVERS/knot" $KNOT > knot.log 2>&1 &
pebble() { env --chdir="$SERVERS/pebble" $PEBBLE > pebble.log 2>&1 & pebble=$!
  retry curl --silent --cacert "$KFS_PKI/acme/server.pem" ${rootUrl(ADDRESS)} >> "$KFS_PKI/acme/roots.pem"; }
install -D "$SERVERS/pebble/server.pem" "$KFS_PKI/acme/server.pem"
printf %s "$CREDENTIALS" > "$KFS_PKI/acme/credentials"
pebble
echo '  public: { domain: ${LAB_DOMAIN}, provider: dnsupdate, server: "${directoryUrl(ADDRESS)}" }' >> state/cluster.yaml
read_plan
place "lego/$KFS_VERSION_LEGO" "$LEGO"; place "kubernetes/$KFS_VERSION_KUBERNETES" "$KUBERNETES"
stand_in ssh 'cat /etc/ssl/certs/ca-certificates.crt'
stand_in registry-crane 'mkdir /run/test/pod; tar --extract --file=lego.tar --directory=/run/test/pod'
`;

/** Runs the CronJob's container in a chroot, with its variables, its Secrets, and its ServiceAccount. */
const JOB = String.raw`
cp "$BUSYBOX" pod/bin/busybox
for name in sh awk cut grep mkdir rm sha256sum tar tee; do ln -s busybox "pod/bin/$name"; done
account=pod/var/run/secrets/kubernetes.io/serviceaccount
install -D "$keys/anchor.crt" $account/ca.crt; cp resolv.conf pod/etc
kubectl create token lego -n acme-system > $account/token
mkdir pod/dev; touch pod/dev/null; mount --bind /dev/null pod/dev/null
job() {
  rm -rf pod/{state,credentials,scratch}; mkdir pod/{state,credentials,scratch}
  for secret in state credentials; do
    kubectl get secret $secret -n acme-system -o json | jq -r '.data // {} | to_entries[] | "\(.key) \(.value)"' |
      while read -r name data; do base64 --decode <<< "$data" > "pod/$secret/$name"; done
  done
  readarray -t variables < <(kubectl get cronjob lego -n acme-system -o json | jq -r '.. | .env? // empty | .[] | "\(.name)=\(.value)"')
  env -i PATH=/bin KUBERNETES_SERVICE_{HOST=10.0.0.10,PORT=6443} "${'$'}{variables[@]}" /usr/sbin/chroot pod sh /bin/renew "$@" | tee -a jobs.log
}
served() { visit-public front-door --write-out '%{certs}' | sed -n '/BEGIN/,$p' | openssl x509 -noout -serial; }
is_new() { now=$(served) && test "$now" != "$before" && before=$now; }
status() { sh -eu /run/etc/kfs/cluster.d/acme.sh | sed 's/ on .*//'; }
day() { date --utc --date="$1 days" +%FT%TZ; }
before=
`;

test('lego gets, renews, and revokes the certificate of both kinds of route, and a failure costs nothing', async t => {
  const folder = tempFolder(t);
  const names = { folder: join(folder, 'knot'), address: ADDRESS, port: 53 };
  const env = {
    LEGO: dirname(await builtFile('lego')),
    SERVERS: folder,
    KNOT: (await prepareKnot(names, true)).argv.join(' '),
    PEBBLE: (await preparePebble(join(folder, 'pebble'), names)).argv.join(' '),
    CREDENTIALS: credentialsFor(names),
  };
  const seen = await withApi(
    `${DOOR}${SITES}${SERVERS}
(kfs() { true; }; ${run('acme-build')})
${run('acme-wrapper', 'acme-provider', 'acme-challenge', 'acme-by-hand', 'acme-image', 'acme-credentials')}${check('acme-credentials')}
${run('acme-cronjob')}${check('acme-cronjob')}${run('acme-door', 'acme-sites', 'acme-status')}${JOB}
say visit hello; say status

job; retry is_new; retry visit-public news
say visit-public hello; say visit-public news/index.html; say status
job; grep -c 'Skip renewal' jobs.log >&3

job --renew-force --not-before="$(day -35)" --not-after="$(day 10)"; retry is_new
sed -i 's/SECRET=.*/SECRET=d3Jvbmc=/' "$KFS_PKI/acme/credentials"; ${run('acme-credentials')}
job || say echo failed
test "$(served)" = "$before"; say status
printf %s "$CREDENTIALS" | sed -n 's/.*SECRET=//p' > "$KFS_PKI/acme/tsig.key"
printf %s "$CREDENTIALS" | sed "s|SECRET=.*|SECRET_FILE=$KFS_PKI/acme/tsig.key|" > "$KFS_PKI/acme/credentials"
${run('acme-credentials')}${check('acme-credentials')}
job; retry is_new; say status

job revoke; retry is_new; grep -c 'has been revoked' jobs.log >&3
kill $pebble; wait $pebble || true; pebble
job --renew-force; retry is_new
kill $pebble; wait $pebble || true; pebble
job revoke || say grep -o 'NOT revoked' jobs.log
retry is_new; grep -q accountURL jobs.log

job --renew-force --not-before="$(day -46)" --not-after="$(day -1)"
expired() { ! visit-public hello; }; retry expired
stand_in acme-now false; rm "$KFS_STATE/bin/acme-now"
${run('acme-issue')}
say visit hello; say visit news/index.html; say status`,
    env,
  );
  const [hello, expires] = ['Hello from your own image.', 'the public certificate expires'];
  assert.deepEqual(seen, [
    ...[hello, `no certificate for front-door.${LAB_DOMAIN}`],
    ...[hello, hello, expires, '1'],
    ...['failed', `renewal is overdue: ${expires}`, expires],
    ...['1', 'NOT revoked'],
    ...[hello, hello, `renewal is overdue: ${expires}`],
  ]);
});
