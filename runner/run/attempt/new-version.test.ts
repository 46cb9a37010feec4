import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CHECK, testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { linesOf, openFixture } from '../testing/runner-fixture.ts';

const install = { text: 'echo "$KFS_VERSION_ETCD" >> installed\n', check: 'test -e installed\n' };
const manifest = {
  ...testBook({ a: { 'step:install': install, 'step:volumes': CHECK } }),
  hooks: { volumes: 'volumes' },
};
const planWith = (etcd: string) => ({ ...testPlan(['etcd']), versions: { etcd } });

test('neither a button, nor force, nor accept changes a version, and an upgrade does', async t => {
  const fixture = await openFixture(t, { manifest, plan: planWith('3.7.2') });
  const { runner } = fixture;
  await runner.series({ what: [] }, { by: 'test', mode: 'run' });
  runner.setPlan(planWith('3.7.4'));
  const change = { component: 'etcd', from: '3.7.2', to: '3.7.4' };
  assert.deepEqual(runner.cell('install', 'workstation')?.newVersion, change);
  for (const mode of ['run', 'force'] as const) {
    const { outcome, reason } = await fixture.run('install', 'workstation', { mode });
    assert.equal(outcome, 'refused');
    assert.match(reason, /etcd from 3\.7\.2 to 3\.7\.4.*kfs upgrade/);
  }
  assert.throws(() => runner.accept('install', 'workstation', manifest.steps[0]!.digest), {
    code: 'refused',
  });
  assert.deepEqual(linesOf(fixture, 'installed'), ['3.7.2']);

  await runner.series({ what: [] }, { by: 'test', mode: 'run', upgrades: true });
  assert.deepEqual(linesOf(fixture, 'installed'), ['3.7.2', '3.7.4']);
  assert.equal(runner.cell('install', 'workstation')?.newVersion, undefined);
});
