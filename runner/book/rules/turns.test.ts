/** What a book declares for the engine, and how lint checks it. */

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { CHECKOUT } from '../../state.ts';
import { FORMS, REASONS } from '../attributes.ts';
import { compileChapter } from '../chapter.ts';
import { lintBook } from '../lint.ts';
import type { Manifest } from '../manifest.ts';
import { bookFolder, fence, step } from '../testing/books.ts';
import { conditionFindings } from './conditions.ts';
import { restartedBy } from './turns.ts';

const RESTART = 'sudo systemctl restart etcd.service';
const HEALTH = fence('health="etcd"', 'true');

async function found(t: TestContext, fences: string[], hooks = ''): Promise<string[]> {
  const book = bookFolder(t, {
    'content/book.yaml': `${hooks}\nparts: [{ slug: part, title: A, chapters: [{ slug: one, title: One }] }]`,
    'content/docs/part/01-one.mdx': `---\ntitle: One\ndescription: One.\n---\n\n${fences.join('\n')}`,
  });
  return (await lintBook(book, { variables: [] })).findings.map(({ what }) => what);
}

test('the services that a text restarts are named as people name them', () => {
  const text = `cat > /etc/systemd/system/x.service <<'EOF2'
ExecStop=/usr/bin/systemctl stop not-now.service
EOF2
sudo systemctl daemon-reload
sudo systemctl restart "ceph-mon@$KFS_MACHINE.service"
sudo systemctl restart kube-controller-manager.service kube-scheduler.service && true
ssh n1 'sudo systemctl try-restart "kube-*.service"'
sudo systemctl --no-pager status etcd`;
  assert.deepEqual(restartedBy(text), ['ceph-mon', 'kube-controller-manager', 'kube-scheduler', 'kube-*']);
});

test('a restart is declared, and is in a turn if others depend on the service', async t => {
  assert.deepEqual(await found(t, [step('a', RESTART), HEALTH]), [
    '`a` restarts or stops etcd without declaring it',
    'this health test is for a service that no step restarts',
  ]);
  assert.deepEqual(await found(t, [step('a', RESTART, 'on="all" restarts="etcd"'), HEALTH]), [
    '`a` interrupts etcd outside a turn',
  ]);
  assert.deepEqual(await found(t, [step('a', RESTART, 'on="all" restarts="etcd" inturn'), HEALTH]), []);
});

test('the steps of a turn are adjacent, no step needs a drill, and hooks name steps', async t => {
  const steps = [
    step('a', 'true', 'on="all" inturn="t"'),
    step('b', 'true', 'on="all" optional="drill"'),
    step('c', 'true', 'on="all" inturn="t" needs="b"'),
  ];
  assert.deepEqual((await found(t, steps, 'hooks: { config: a, remove: gone }')).sort(), [
    '`c` needs the drill `b`',
    '`hooks.remove` names `gone`, which is no step',
    'another step comes between `c` and the rest of the turn `t`',
  ]);
});

test('a procedure names steps, and one that must be asked for needs no turn', async t => {
  const steps = [
    fence('event="a" on="all" restarts="etcd" optional="asked"', RESTART),
    fence('check="a"', 'true'),
    HEALTH,
  ];
  assert.deepEqual(await found(t, steps, 'procedures: { good: [a], bad: [a, gone] }'), [
    '`procedures.bad[1]` names `gone`, which is no step',
  ]);
});

test('`when` takes several conditions, and no declaration changes a digest', () => {
  const compiled = (meta: string) => compileChapter(step('s', 'true', `on="all" ${meta}`), 'c.mdx');
  assert.deepEqual(compiled('when="a.b several"').steps[0]!.when, ['a.b', 'several']);
  const { steps } = compiled('when="a.b many"');
  assert.deepEqual(
    conditionFindings({ steps } as Manifest, ['a.b']).map(({ what }) => what),
    ['unknown condition `many`'],
  );
  assert.equal(
    compiled('when="several" optional="drill" inturn="t" installs restarts="x"').steps[0]!.digest,
    compiled('').steps[0]!.digest,
  );
});

test('the reference for authors explains every attribute', () => {
  const guide = readFileSync(join(CHECKOUT, 'content/docs/appendices/authors.mdx'), 'utf8');
  assert.deepEqual(
    Object.keys({ ...FORMS, ...REASONS }).filter(name => !new RegExp(`\`${name}[=\`]`).test(guide)),
    [],
  );
});
