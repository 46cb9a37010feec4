import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { test } from 'node:test';
import { makeExpiring } from '../../cluster/pki/testing/expiring.ts';
import { emptyState, fullState } from '../../cluster/pki/testing/lab.ts';
import { kfsIn } from '../../cluster/testing/kfs.ts';
import { lab, PLAN } from '../../cluster/testing/plan.ts';
import { inDays } from '../../lab/network/time.ts';
import { dueInWords } from './due.ts';

/** Certificates that expire in two months. */
const state = fullState();
writeFileSync(state.plan, PLAN);
makeExpiring(lab(), state.pki);

const kfs = kfsIn(state.root);

test('in the last third of their lifetime there is a notice, and none before', () => {
  const { pki } = fullState();
  assert.equal(dueInWords(pki), undefined);
  assert.equal(dueInWords(pki, inDays(2433)), undefined);
  assert.equal(
    dueInWords(pki, inDays(2434)),
    '24 certificates are due for renewal: the first expires in 1,215 days',
  );
  assert.match(dueInWords(pki, inDays(3652))!, /: the first expired \d days ago$/);
  assert.equal(dueInWords(emptyState().pki), undefined);
});

test('a person sees it with the state of the steps, and a program gets no other output than before', () => {
  const notice = /19 certificates are due for renewal: the first expires in 64 days\n {2}→ kfs renew/;
  assert.match(kfs('status', 'before').stderr, notice);
  assert.match(kfs('run', '--to', 'first-step').stderr, notice);
  assert.equal(kfs('status', 'before', '--json').stderr, '');
});

test('after the renewal the notice is gone', () => {
  assert.match(kfs.ok('pki', 'renew'), /To replace them:\n {2}kfs renew\n$/);
  assert.doesNotMatch(kfs('pki', 'renew').stdout, /kfs renew/);
  assert.equal(kfs('status', 'before').stderr, '');
});
