import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { makeExpiring } from '../../cluster/pki/testing/expiring.ts';
import { cleanUp, emptyState, fullState, lab, PLAN } from '../../cluster/pki/testing/lab.ts';
import { inDays } from '../../lab/network/time.ts';
import type { StatePaths } from '../../runner/state.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { dueInWords } from './due.ts';

after(cleanUp);

/** Certificates that expire in two months. */
const state = fullState();
writeFileSync(state.plan, PLAN);
makeExpiring(lab(), state.pki);

function kfs({ root }: StatePaths, ...args: string[]) {
  const program = join(CHECKOUT, 'cli', 'main.ts');
  return spawnSync(process.execPath, [program, '--state', root, ...args], { encoding: 'utf8' });
}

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
  assert.match(kfs(state, 'status', 'before').stderr, notice);
  assert.match(kfs(state, 'run', '--to', 'first-step').stderr, notice);
  assert.equal(kfs(state, 'status', 'before', '--json').stderr, '');
});

test('after the renewal the notice is gone', () => {
  const renewed = kfs(state, 'pki', 'renew');
  assert.equal(renewed.status, 0, renewed.stderr);
  assert.match(renewed.stdout, /To replace them:\n {2}kfs renew\n$/);
  assert.doesNotMatch(kfs(state, 'pki', 'renew').stdout, /kfs renew/);
  assert.equal(kfs(state, 'status', 'before').stderr, '');
});
