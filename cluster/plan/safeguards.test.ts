import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Answers } from './answers.ts';
import { editPlan } from './edit.ts';
import { parsePlan } from './load.ts';
import { undecidedIn } from './safeguards.ts';
import { initText, planIn } from './testing/parsed.ts';

const FILE = '/nowhere/cluster.yaml';
const TARGET = 'sftp:me@nas.example.org:/backups';

const planOf = (answers: Answers) => planIn(initText('', answers));

test('a new plan has the answers about backups and alerts, or is undecided', () => {
  assert.deepEqual(undecidedIn(planOf({ backup: '' })), ['backup', 'alerts']);
  const declined = planOf({ backup: 'none' });
  assert.deepEqual([declined.backup, undecidedIn(declined)], [undefined, ['alerts']]);
  const both = planOf({
    backup: TARGET,
    alerts: 'smtps://mail.example.org:465',
    alertsEmail: 'me@example.org',
  });
  assert.deepEqual(
    [both.backup?.target, both.alerts?.email, undecidedIn(both)],
    [TARGET, 'me@example.org', []],
  );
});

test('another word than none is refused, with the right one', () => {
  const { issues } = parsePlan(`${initText()}backup: no\n`, FILE);
  assert.match(issues[0]!.next, /`backup: none`/);
});

test('the form and the lab can put a target in place of none', () => {
  for (const edit of [
    { path: ['backup', 'target'], value: TARGET },
    { path: ['backup'], value: { target: TARGET } },
  ]) {
    const { plan } = editPlan(initText('', { backup: 'none' }), [edit], FILE);
    assert.deepEqual([plan?.backup?.target, plan?.declined], [TARGET, undefined]);
  }
});
