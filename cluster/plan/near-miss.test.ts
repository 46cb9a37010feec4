import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parse, stringify } from 'yaml';
import { parsePlan } from './load.ts';
import { ONE } from './testing/plans.ts';

/** The next action for the field, which is named like `backup.target`. */
function adviceFor(field: string, value: string): string | undefined {
  const plan = parse(ONE);
  const steps = field.split('.');
  let holder = plan;
  for (const step of steps.slice(0, -1)) holder = holder[step] ??= {};
  holder[steps.at(-1)!] = value;
  return parsePlan(stringify(plan), 'plan').issues.find(({ path }) => path.join('.') === field)?.next;
}

const SPAN = '10.0.0.201-10.0.0.219';

for (const [field, value, corrected, cause] of [
  ['applications.addresses', '10.0.0.201 - 10.0.0.219', SPAN, /spaces/],
  ['applications.addresses', '10.0.0.201–10.0.0.219', SPAN, /hyphen/],
  ['network.devices', '10.0.0.201 – 219', SPAN, /hyphen.*spaces.*in full/],
  ['network.devices', '10.0.0.219-10.0.0.201', SPAN, /lower address/],
  ['network.subnet', '10.0.0.0 / 24', '10.0.0.0/24', /spaces/],
  ['network.router', '10.0.0.1/24', '10.0.0.1', /prefix length/],
  ['domain', 'home.example.org.', 'home.example.org', /dot/],
  ['domain', 'kfs.bücher.de', 'kfs.xn--bcher-kva.de', /DNS/],
  ['applications.public.domain', 'home.bücher.de.', 'home.xn--bcher-kva.de', /dot.*DNS/],
  ['alerts.server', 'https://bücher.de/home', 'https://xn--bcher-kva.de/home', /DNS/],
  ['backup.target', 'sftp:me@bücher.de:/home', 'sftp:me@xn--bcher-kva.de:/home', /DNS/],
  ['gitops.repository', 'ssh://git@bücher.de/apps', 'ssh://git@xn--bcher-kva.de/apps', /DNS/],
  ['name', '“home”', 'home', /quotation/],
  ['machines.0.mac', '52:54:00:00:00:01 ', '52:54:00:00:00:01', /spaces/],
  ['machines.0.disk', '/dev/sda/', '/dev/sda', /slash/],
  ['alerts.server', 'https://ntfy.example.org/home/', 'https://ntfy.example.org/home', /slash/],
  ['alerts.server', 'HTTPS://ntfy.example.org/Home', 'https://ntfy.example.org/Home', /lowercase/],
  ['alerts.server', 'ntfy.example.org/home', 'https://ntfy.example.org/home', /scheme/],
  ['backup.target', 'sftp:me@nas:23:/backups', 'sftp://me@nas:23//backups', /with a port/],
  ['backup.target', 'sftp:me@nas:23:backups', 'sftp://me@nas:23/backups', /with a port/],
  ['backup.target', 'sftp://me@nas:23:/backups', 'sftp://me@nas:23//backups', /with a port/],
  ['backup.target', 'ssh://me@nas:23/backups', 'sftp://me@nas:23//backups', /home directory/],
  ['backup.target', 'sftp://me@nas:/backups', 'sftp:me@nas:/backups', /without a port/],
  ['backup.target', 'me@nas:/backups', 'sftp:me@nas:/backups', /sftp:/],
  ['backup.target', 'rest: https://attic/home/', 'rest:https://attic/home/', /^remove the spaces:/],
  ['backup.target', 'https://attic/home/', 'rest:https://attic/home/', /^begin with `rest:`/],
] as const)
  test(`${field}: ${value} is corrected`, () => {
    const advice = adviceFor(field, value) ?? '';
    assert.ok(advice.endsWith(`: \`${corrected}\``), advice);
    assert.match(advice, cause);
  });

test('where no correction is certain, the advice has the form with a port, or names the character', () => {
  for (const target of ['sftp://me@nas:23', 'sftp:me@nas -p 23', 'sftp:me@nas:/my backup'])
    assert.match(adviceFor('backup.target', target)!, /`sftp:\/\/USER@HOST:PORT\/\/DIRECTORY`/);
  assert.match(adviceFor('alerts.server', 'https://ntfy/Büro')!, /`ü`/);
  assert.match(adviceFor('gitops.repository', 'ssh://git@nas/~me/bücher.git')!, /`ü`/);
  assert.match(adviceFor('alerts.server', 'https://[2001:db8::5]/home')!, /IPv6/);
});

test('a correction never repeats a login', () => {
  assert.doesNotMatch(adviceFor('alerts.server', 'https://me:hunter2@ntfy/home/')!, /hunter2/);
  assert.doesNotMatch(adviceFor('backup.target', 'rest:https://me:hunter2@attic/home ')!, /hunter2/);
});
