import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type Answers, parseMachine, planFrom } from './answers.ts';
import { composePlan } from './compose.ts';
import { editPlan } from './edit.ts';
import { parsePlan } from './load.ts';
import { undecidedIn } from './safeguards.ts';

const FILE = '/nowhere/cluster.yaml';
const TARGET = 'sftp:me@nas.example.org:/backups';

const textOf = (answers: Answers) =>
  composePlan(
    planFrom({
      ...{ subnet: '10.77.0.0/24', workstation: '10.77.0.2' },
      machine: [parseMachine('mac=52:54:00:77:00:11,address=10.77.0.11,disk=/dev/sda')],
      ...answers,
    }),
  );

const planOf = (answers: Answers) => parsePlan(textOf(answers), FILE).plan!;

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
  const { issues } = parsePlan(`${textOf({})}backup: no\n`, FILE);
  assert.match(issues[0]!.next, /`backup: none`/);
});

test('the form and the lab can put a target in place of none', () => {
  for (const edit of [
    { path: ['backup', 'target'], value: TARGET },
    { path: ['backup'], value: { target: TARGET } },
  ]) {
    const { plan } = editPlan(textOf({ backup: 'none' }), [edit], FILE);
    assert.deepEqual([plan?.backup?.target, plan?.declined], [TARGET, undefined]);
  }
});
