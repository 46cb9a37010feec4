import assert from 'node:assert/strict';
import { type TestContext, test } from 'node:test';
import { testBook } from '../testing/book.ts';
import { testPlan } from '../testing/plan.ts';
import { openFixture } from '../testing/runner-fixture.ts';

const book = (config: string) =>
  testBook({
    a: {
      'step:config': { text: `echo ${config} > config\n`, check: `grep ${config} config\n` },
      'step:stick': { byHand: true, text: 'cp config stick\n', check: 'test -e stick\n' },
      'step:install': {
        on: 'all',
        handsMs: 60_000,
        text: '# install\n',
        check: 'true\n',
        destroys: 'the disk',
      },
    },
  });

/** A machine is installed, and then gets another config, as its replacement does. */
async function withNewConfig(t: TestContext) {
  const before = await openFixture(t, { manifest: book('old'), plan: testPlan(['etcd']) });
  await before.series();
  const fixture = await before.reopen({ manifest: book('new') });
  await fixture.run('config', 'workstation');
  assert.equal(fixture.status('stick', 'workstation'), 'stale');
  return fixture;
}

test("a machine that was installed over the network doesn't wait for an outdated stick", async t => {
  const fixture = await withNewConfig(t);
  const cells = [{ step: 'install', subject: 'n1' }];
  await fixture.series({ what: [], cells });
  assert.equal(fixture.status('install', 'n1'), 'done');
});

test('a person is not asked to install from an outdated stick', async t => {
  const fixture = await withNewConfig(t);
  assert.match(
    (await fixture.run('install', 'n1', { mode: 'force' })).reason,
    /needs `stick` on workstation, which is stale/,
  );
});
