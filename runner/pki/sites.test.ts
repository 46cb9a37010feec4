/** The certificate of the web sites, and what a device believes that trusts only their anchor. */
import assert from 'node:assert/strict';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { init } from './init.ts';
import { cleanUp, fullState, lab, openssl } from './testing/lab.ts';

after(cleanUp);

const state = fullState();
const at = (file: string) => join(state.pki, file);
const { domain } = lab();
const withSites = (...names: string[]) => ({
  ...lab(),
  applications: { door: '', addresses: '', sites: names.map(name => ({ name, namespace: name })) },
});
const verify = (file: string, ...more: string[]) =>
  openssl('verify', '-x509_strict', '-CAfile', at('services/anchor.crt'), ...more, at(file));
const fits = (site: string) => verify('cluster/sites.crt', '-verify_hostname', `${site}.${domain}`).ok;

test('an existing cluster gets both without its root key, and a new site changes only the certificate', () => {
  rmSync(at('root/ca.key'));
  const changed = (...names: string[]) => init(withSites(...names), state).map(({ file }) => file);
  assert.deepEqual(changed('news'), ['services/anchor.crt', 'cluster/sites.key', 'cluster/sites.crt']);
  assert.deepEqual(['news', 'front-door', 'photos', 'api', 'registry'].filter(fits), ['news', 'front-door']);
  assert.deepEqual(changed('news', 'photos'), ['cluster/sites.crt']);
  assert.ok(fits('photos'));
});

test('a renewal leaves the anchor as the devices have it', () => {
  const before = readFileSync(at('services/anchor.crt'), 'utf8');
  init(withSites('news'), state, { due: true, all: true, parts: ['services'] });
  assert.equal(readFileSync(at('services/anchor.crt'), 'utf8'), before);
  assert.ok(fits('news'));
});

for (const name of ['DNS:bank.example', 'IP:203.0.113.1'])
  test(`the anchor doesn't vouch for ${name}`, () => {
    const signer = ['-CA', at('services/ca.crt'), '-CAkey', at('services/ca.key')];
    const key = ['-key', at('cluster/sites.key'), '-out', at('bank.crt')];
    openssl('req', '-x509', '-subj', '/O=bank', '-addext', `subjectAltName=${name}`, ...key, ...signer);
    assert.match(verify('bank.crt').output, /permitted subtree violation/);
  });
