/** The certificate of the web sites, and what a device believes that trusts only their anchor. */
import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { lab } from '../testing/plan.ts';
import { init } from './init.ts';
import { inventory } from './inventory.ts';
import { fullState, openssl } from './testing/lab.ts';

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

test("a series that Apple's devices accept lasts as long as the CA, and each part overlaps the next by a year", () => {
  const DAY = 24 * 60 * 60 * 1000;
  const ca = new X509Certificate(readFileSync(at('services/ca.crt')));
  for (const days of [0, 1, 364, 366, 2900, 3000, 3649]) {
    const now = new Date(Date.now() + days * DAY);
    init(withSites('news'), state, { all: true, parts: ['services'], now });
    const pems = readFileSync(at('cluster/sites.crt'), 'utf8').split(/(?=-----BEGIN)/);
    const series = pems.map(pem => new X509Certificate(pem));
    assert.ok(series[0]!.validFromDate < now);
    assert.equal(new Set(series.map(({ serialNumber }) => serialNumber)).size, series.length);
    // The book names each after its day.
    assert.equal(new Set(series.map(one => one.validToDate.toDateString())).size, series.length);
    for (const [index, one] of series.entries()) {
      assert.ok(one.verify(ca.publicKey) && one.checkHost(`news.${domain}`));
      assert.ok(+one.validToDate - +one.validFromDate <= 825 * DAY);
      const next = series[index + 1];
      if (next) assert.equal(+one.validToDate - +next.validFromDate, 365 * DAY);
      else assert.equal(one.validTo, ca.validTo);
    }
    const listed = inventory(state.pki, now).find(({ file }) => file === 'cluster/sites.crt')!;
    assert.deepEqual([listed.notAfter, listed.due], [ca.validToDate.toISOString(), false]);
  }
});

for (const name of ['DNS:bank.example', 'IP:203.0.113.1'])
  test(`the anchor doesn't vouch for ${name}`, () => {
    const signer = ['-CA', at('services/ca.crt'), '-CAkey', at('services/ca.key')];
    const key = ['-key', at('cluster/sites.key'), '-out', at('bank.crt')];
    openssl('req', '-x509', '-subj', '/O=bank', '-addext', `subjectAltName=${name}`, ...key, ...signer);
    assert.match(verify('bank.crt').output, /permitted subtree violation/);
  });
