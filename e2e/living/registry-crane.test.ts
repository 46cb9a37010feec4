/** `registry-crane` with the real crane, between a registry that behaves like a public one and the cluster's own. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { builtFile } from '../../software/built-file.ts';
import { onMachine, steps } from './machine.ts';

const ENV = {
  REGISTRY: await builtFile('registry'),
  CRANE: await builtFile('crane'),
  PUBLIC: `${import.meta.dirname}/public-registry.ts`,
  KFS_STATE: '/usr/local',
  KFS_HOME: '/run/test',
  KFS_PKI: '/run/test',
  KFS_DOMAIN: 'kfs.home.arpa',
  KFS_VERSION_CRANE: '1',
  OTEL_TRACES_EXPORTER: 'none',
};

/** In place of a forwarded port, the cluster's registry listens there. */
const REGISTRIES = `
exec 3>&1 >&2
ip address add 10.0.0.2/32 dev lo
printf '127.0.0.1 localhost\\n10.0.0.2 public.test\\n' > hosts; mount --bind hosts /etc/hosts
mkdir public services certs
(cd public; exec "$NODE" "$PUBLIC" "$REGISTRY" public.test 10.0.0.2 5443 > log 2>&1) &
openssl req -x509 -newkey ed25519 -noenc -subj /CN=own -addext subjectAltName=DNS:localhost -keyout key -out services/ca.crt
echo '{ version: 0.1, storage: { filesystem: { rootdirectory: own } }, http: { tls: { certificate: services/ca.crt, key: key } } }' > own.yaml
stand_in listening 'timeout 120 bash -c "until : < /dev/tcp/$1/$2; do sleep 0.2; done" 2> /dev/null'
stand_in ssh '[[ $* =~ forward\\ -L\\ (127.0.0.1):([0-9]+) ]] || exit 0
REGISTRY_HTTP_ADDR=:\${BASH_REMATCH[2]} "$REGISTRY" serve own.yaml > own.log 2>&1 9>&- 3>&- &
listening "\${BASH_REMATCH[@]:1}"'
mkdir -p /usr/local/mirror/crane/1/amd64; ln -s "$CRANE" /usr/local/mirror/crane/1/amd64/crane
listening 10.0.0.2 5443
tar --create --file=layer.tar own.yaml
SSL_CERT_FILE=public/ca.crt "$CRANE" append --new_layer=layer.tar --new_tag=public.test:5443/library/app:1
`;

test('registry-crane copies a public image, if the workstation trusts the CA of its registry', async () => {
  const [untrusted, theirs, ours] = await onMachine(
    `${REGISTRIES}${steps('apps-crane')}
copy() { registry-crane copy public.test:5443/library/app:1 "registry.$KFS_DOMAIN:5000/app:1"; }
mount --bind certs /etc/ssl/certs
copy 2>&1 | grep --only-matching --max-count=1 'signed by unknown authority' >&3
cp public/ca.crt certs/ca-certificates.crt
copy
"$CRANE" digest public.test:5443/library/app:1 >&3
registry-crane digest "registry.$KFS_DOMAIN:5000/app:1" >&3`,
    ENV,
  );
  assert.equal(untrusted, 'signed by unknown authority');
  assert.match(theirs!, /^sha256:/);
  assert.equal(ours, theirs);
});
