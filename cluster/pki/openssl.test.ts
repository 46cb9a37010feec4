/** Every certificate, looked at by OpenSSL: for what it is meant, and for what it must not be good for. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Certificate } from './entry.ts';
import { AUTHORITIES, CERTIFICATES, forged, fullState, LEAVES, openssl } from './testing/lab.ts';

const { pki } = fullState();
const at = (file: string): string => join(pki, file);

const strictly = (anchor: string, ...more: string[]) =>
  openssl('verify', '-x509_strict', '-CAfile', at(`${anchor}.crt`), ...more);
const verify = (file: string, authority: string, ...more: string[]) =>
  strictly(authority, '-partial_chain', ...more, at(`${file}.crt`));
const underRoot = (file: string, authority: string, ...more: string[]) =>
  strictly('root/ca', '-untrusted', at(`${authority}.crt`), ...more, file);

const assertRefused = ({ ok, output }: { ok: boolean; output: string }, why: RegExp) => {
  assert.equal(ok, false, output);
  assert.match(output, why);
};

/** By the root's rules, a certificate that this authority has forged. */
const forgedBy = (issuer: string, change: Partial<Certificate>, ...more: string[]) =>
  underRoot(
    forged(pki, 'forged', { issuer, names: [], addresses: [], usages: ['server'], ...change }),
    issuer,
    ...more,
  );

test('each certificate is accepted by its own authority, for its own purpose only', () => {
  const purposes = { server: 'sslserver', client: 'sslclient' } as const;
  for (const { file, issuer, usages } of LEAVES) {
    for (const usage of ['server', 'client'] as const) {
      const answer = verify(file, issuer, '-purpose', purposes[usage]);
      if (usages.includes(usage)) assert.ok(answer.ok, answer.output);
      else assertRefused(answer, /unsuitable certificate purpose|unsupported certificate purpose/);
    }
  }
});

test('each certificate is refused by every other authority', () => {
  for (const { file, issuer } of LEAVES) {
    for (const other of AUTHORITIES.filter(authority => authority !== issuer)) {
      assertRefused(verify(file, other), /unable to get local issuer certificate/);
    }
  }
});

test('a verifier that trusted the root would accept them all: that is why none does', () => {
  for (const { file, issuer } of LEAVES) {
    const answer = underRoot(at(`${file}.crt`), issuer);
    assert.ok(answer.ok, answer.output);
  }
});

test('each server certificate is good for each of its names and addresses, and for no other', () => {
  for (const { file, issuer, names, addresses } of LEAVES.filter(({ usages }) => usages.includes('server'))) {
    for (const name of names) assert.ok(verify(file, issuer, '-verify_hostname', name).ok, `${file} ${name}`);
    for (const address of addresses)
      assert.ok(verify(file, issuer, '-verify_ip', address).ok, `${file} ${address}`);
    assertRefused(verify(file, issuer, '-verify_hostname', 'n2.kfs.internal'), /hostname mismatch/i);
    assertRefused(verify(file, issuer, '-verify_ip', '10.77.0.12'), /IP address mismatch/i);
  }
});

test('the API server is called by its name, its addresses and as pods call it', () => {
  const { names, addresses } = LEAVES.find(({ file }) => file.endsWith('/apiserver'))!;
  const short = ['localhost', 'kubernetes', 'kubernetes.default', 'kubernetes.default.svc'];
  for (const name of [
    ...short,
    'api.kfs.internal',
    'n1.kfs.internal',
    'kubernetes.default.svc.cluster.local',
  ])
    assert.ok(names.includes(name), name);
  assert.deepEqual(addresses, ['10.77.0.10', '10.96.0.1', '10.77.0.11', '127.0.0.1']);
});

test('Kubernetes reads the right user and group from each client', () => {
  const subjects: Record<string, string> = Object.fromEntries(
    LEAVES.map(({ file }) => [
      file.split('/').at(-1),
      openssl('x509', '-in', at(`${file}.crt`), '-noout', '-subject', '-nameopt', 'RFC2253').output.trim(),
    ]),
  );
  assert.equal(subjects['controller-manager'], 'subject=CN=system:kube-controller-manager');
  assert.equal(subjects.scheduler, 'subject=CN=system:kube-scheduler');
  assert.equal(subjects['node-approver'], 'subject=CN=kfs:node-approver');
  for (const script of ['backup', 'alerts', 'pod-routes'])
    assert.equal(subjects[script], `subject=CN=kfs:${script}`);
  assert.equal(subjects['kube-proxy'], 'subject=CN=system:kube-proxy');
  assert.equal(subjects['apiserver-kubelet-client'], 'subject=CN=kube-apiserver-kubelet-client');
  assert.equal(subjects.admin, 'subject=CN=admin,O=kfs:cluster-admins');
  const masters = Object.values(subjects).filter(subject => subject.includes('system:masters'));
  assert.deepEqual(masters, ['subject=CN=break-glass,O=system:masters']);
});

test('each certificate says what it is in the extensions that verifiers read', () => {
  for (const { file, authority, bits } of CERTIFICATES) {
    const words = openssl('x509', '-in', at(`${file}.crt`), '-noout', '-text').output;
    const basic = authority ? `CA:TRUE, pathlen:${authority.pathLength}` : 'CA:FALSE';
    const usage = authority ? 'Certificate Sign, CRL Sign' : 'Digital Signature';
    assert.ok(words.includes(`Basic Constraints: critical\n                ${basic}\n`), file);
    assert.ok(words.includes(`Key Usage: critical\n                ${usage}\n`), file);
    assert.match(words, /Subject Key Identifier:[\s\S]*Authority Key Identifier:/);
    assert.ok(words.includes(`Public-Key: (${bits} bit)`) && words.includes('sha256WithRSAEncryption'), file);
  }
});

test('a client without the partial chain needs the anchor, and the anchor is enough', () => {
  const api = at('machines/n1/kubernetes/apiserver.crt');
  const trusting = (anchor: string) => strictly(anchor, '-verify_hostname', 'kubernetes.default.svc', api);
  assertRefused(trusting('kubernetes/ca'), /unable to get issuer certificate/);
  assert.ok(trusting('kubernetes/anchor').ok);
});

test('the root vouches for nothing outside the domain and the subnet, whoever has signed', () => {
  for (const outside of [{ names: ['bank.example'] }, { addresses: ['192.0.2.1'] }, { names: ['n1'] }])
    assertRefused(forgedBy('services/ca', outside), /permitted subtree violation/);
  assert.ok(forgedBy('services/ca', { names: ['anything.kfs.internal'], addresses: ['10.77.0.200'] }).ok);
});

test('no authority can make another one below it', () => {
  const below = forged(pki, 'below', {
    issuer: 'etcd/ca',
    authority: { pathLength: 0 },
    commonName: 'below',
  });
  forged(pki, 'leaf', { issuer: 'below', names: [], addresses: [], usages: ['client'] });
  assertRefused(verify('leaf', 'etcd/ca', '-untrusted', below), /path length constraint exceeded/);
});

test('an authority for clients cannot make a server, nor one for servers a client', () => {
  assertRefused(
    forgedBy('front-proxy/ca', { names: ['api.kfs.internal'] }, '-purpose', 'sslserver'),
    /purpose/,
  );
  const master: Partial<Certificate> = { usages: ['client'], organization: 'system:masters' };
  assertRefused(forgedBy('services/ca', master, '-purpose', 'sslclient'), /purpose/);
});
