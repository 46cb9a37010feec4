/** `kfs lab exec` in a lab whose machine stays off. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { kfsIn } from '../../../cluster/testing/kfs.ts';
import { insideLabArgv } from '../../../lab/ssh.ts';
import { closedLab, noLab, planOf } from '../../../lab/testing/support.ts';

test('a program starts in the current directory, or is told that it does not', { skip: noLab }, async t => {
  const state = await mkdtemp(join(tmpdir(), 'kfs-exec-test-'));
  const lab = closedLab(join(state, 'lab'));
  t.after(async () => {
    await lab.down({ erase: true });
    await rm(state, { recursive: true, force: true });
  });
  const cwd = join(state, 'disk', 'my files');
  await mkdir(cwd, { recursive: true });
  await writeFile(join(cwd, 'note'), 'found');
  const exec = (...words: string[]) => kfsIn(state, { cwd }).start('lab', 'exec', '--', ...words);
  await lab.up({ plan: await planOf(state, 1, 'uml'), settings: { disk: 2, data: 1 } });

  assert.equal((await exec('cat', 'note')).all, 'found');

  // The lab doesn't see a disk that the workstation has mounted after its start.
  const hide = ['mount', '--types=tmpfs', 'empty', join(state, 'disk')];
  const [program, ...words] = insideLabArgv(await lab.insidePid(), hide);
  await execa(program!, words);
  const { stdout, stderr } = await exec('pwd');
  assert.equal(stdout, '/\n');
  assert.match(stderr, /the lab can't see .*my files, so pwd starts in \//);
});
