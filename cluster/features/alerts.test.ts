import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parsePlan } from '../plan/load.ts';
import { ONE } from '../plan/testing/plans.ts';

const withAlerts = (fields: string) => parsePlan(`${ONE}alerts: { ${fields} }\n`, 'cluster.yaml');

test('alerts go to a topic of ntfy, or to an address at a mail server', () => {
  assert.deepEqual(withAlerts('server: https://ntfy.example.org/home').plan?.alerts, {
    server: 'https://ntfy.example.org/home',
    hour: 8,
  });
  assert.deepEqual(withAlerts('server: smtp://mail:587, email: me+kfs@example.org, hour: 0').plan?.alerts, {
    server: 'smtp://mail:587',
    email: 'me+kfs@example.org',
    hour: 0,
  });
});

for (const [fields, what] of [
  ['server: https://ntfy.example.org', /neither a topic/],
  ['server: https://me:hunter2@ntfy/home', /^that is neither a topic of ntfy nor a mail server$/],
  ['server: smtps://mail', /needs an address/],
  ['server: https://ntfy/home, email: me@example.org', /takes no e-mail/],
  ['server: smtps://mail, email: Me <me@example.org>', /isn't an e-mail address/],
  ['server: https://ntfy/home, hour: 24', /isn't an hour/],
] as const)
  test(`${fields} is refused`, () => assert.match(withAlerts(fields).issues[0]!.what, what));
