import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { ONE } from '../../cluster/plan/testing/plans.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { testFolder } from '../../software/testing/folder.ts';

test('a shutdown that reaches no machine fails', async t => {
  const state = testFolder(t);
  writeFileSync(join(state, 'cluster.yaml'), `${ONE}ssh: { config: nowhere }\n`);
  writeFileSync(join(state, 'nowhere'), 'ProxyCommand false\n');
  const { failed, stderr } = await execa(join(CHECKOUT, 'kfs'), ['--state', state, 'shutdown'], {
    reject: false,
  });
  assert.ok(failed);
  assert.match(stderr, /the shutdown didn't reach any machine/);
});

test('a shutdown installs its unit where that is missing', async t => {
  const state = testFolder(t);
  writeFileSync(join(state, 'cluster.yaml'), `${ONE}ssh: { config: nowhere }\n`);
  writeFileSync(join(state, 'nowhere'), 'ProxyCommand false\n');
  const { stdout } = await execa(join(CHECKOUT, 'kfs'), ['--state', state, 'shutdown', '--dry-run']);
  assert.match(stdout, /shutdown-unit +n1\n.*shutdown-all +workstation/);
});
