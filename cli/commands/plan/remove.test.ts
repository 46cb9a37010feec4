/** A machine that has run steps is in the cluster, and a cluster doesn't shrink to a single machine. */

import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { CHECKOUT } from '../../../runner/state.ts';

const PLAN = ['init', '--subnet', '192.0.2.0/24', '--workstation', '192.0.2.10'];
const machine = (number: number, roles: string) => [
  '--machine',
  `mac=52:54:00:00:00:0${number},address=192.0.2.2${number},disk=/dev/sda,data=/dev/sdb,roles=${roles}`,
];

/** A book of these steps, and what runs `kfs` with it in a state folder of its own. */
function reader(t: TestContext, steps: string) {
  const folder = tempFolder(t);
  const book = join(folder, 'book');
  mkdirSync(join(book, 'docs'), { recursive: true });
  writeFileSync(join(book, 'docs', '1-one.mdx'), `---\ntitle: One\n---\n\n${steps}`);
  const kfs = (...args: string[]) =>
    spawnSync(join(CHECKOUT, 'kfs'), ['--book', book, '--state', join(folder, 'state'), ...args], {
      encoding: 'utf8',
    });
  return { folder, kfs };
}

const GREET = `\`\`\`sh step="greet" on="workstation" for="all"
echo "$KFS_MACHINE"
\`\`\`

\`\`\`sh check="greet"
true
\`\`\`
`;
const ALL = 'etcd+control+storage+node';

test('of a cluster of two, neither machine can be removed, unless it is only in the plan', t => {
  const { kfs } = reader(t, GREET);
  assert.equal(kfs('plan', ...PLAN, ...machine(1, ALL), ...machine(2, 'storage+node')).stderr, '');
  const ran = kfs('run', 'greet');
  assert.equal(ran.status, 0, ran.stdout + ran.stderr);

  const refused = kfs('plan', 'remove', 'n2');
  assert.match(refused.stderr, /without n2, the cluster would have a single machine.*same names/s);
  assert.match(kfs('plan', 'show').stdout, /^n2 /m);
  assert.equal(kfs('plan', 'remove', 'n2', '--plan-only').stdout, 'removed n2 from the plan\n');
});

test('a machine that the cluster still needs stays in the plan, and the same command removes it later', t => {
  const { folder, kfs } = reader(t, '');
  const gone = `\`\`\`sh event="scale-gone" on="workstation"
test -e ${folder}/copied
\`\`\`

\`\`\`sh check="scale-gone"
true
\`\`\`
`;
  writeFileSync(join(folder, 'book', 'docs', '1-one.mdx'), `---\ntitle: One\n---\n\n${GREET}\n${gone}`);
  writeFileSync(join(folder, 'book', 'book.yaml'), 'hooks: { remove: scale-gone }');
  const workers = [2, 3].flatMap(number => machine(number, 'storage+node'));
  assert.equal(kfs('plan', ...PLAN, ...machine(1, ALL), ...workers).stderr, '');
  assert.equal(kfs('run', 'greet').status, 0);

  const early = kfs('plan', 'remove', 'n3');
  assert.equal(early.status, 1);
  assert.match(early.stderr, /n3 stays in the plan/);
  assert.match(kfs('plan', 'show').stdout, /^n3 /m);
  writeFileSync(join(folder, 'copied'), '');
  assert.equal(kfs('plan', 'remove', 'n3').status, 0);
  assert.doesNotMatch(kfs('plan', 'show').stdout, /^n3 /m);
});
