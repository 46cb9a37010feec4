import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { test } from 'node:test';
import { replaceFile } from '../../base/replace-file.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { assertFails, KFS, kfsIn, ownBook } from '../../cluster/testing/kfs.ts';
import { PLAN } from '../../cluster/testing/plan.ts';
import { bookFolder, step } from '../../runner/book/testing/books.ts';

test('bash offers steps, chapters and machines, with no kfs on PATH', t => {
  const { kfs, paths } = ownBook(t, step('make', 'x', 'on="workstation"'));
  const completion = kfs.ok('complete', 'bash');
  const offered = (...words: string[]) => {
    // Debian's bash-completion gives the words; here they are given by hand.
    const script = `${completion}
      _get_comp_words_by_ref() { words=(./kfs ${words.join(' ')}); cword=$((\${#words[@]} - 1)); cur=\${words[cword]}; }
      __kfs_complete; printf '%s\\n' "\${COMPREPLY[@]}"`;
    const env = { ...process.env, PATH: '/usr/bin:/bin' };
    return spawnSync('bash', ['-c', script], { cwd: '/', encoding: 'utf8', env }).stdout;
  };
  const here = kfs.argv();
  assert.match(offered(...here, 'run', 'ma'), /^make\b/m);
  assert.match(offered(...here, 'run', '--from', 'part/'), /^part\/one\b/m);
  assert.match(offered(...here, 'run', '--on', 'work'), /^workstation\b/m);
  assert.match(offered(...here, 'stop', 'ma'), /^make\b/m);

  replaceFile(paths.plan, PLAN);
  assert.match(offered(...here, 'stop', '--on', "''"), /^n1\b[\s\S]*^workstation\b/m);
  assert.match(offered(...here, 'plan', 'env', "''"), /^n1\b[\s\S]*^workstation\b/m);
  assert.equal(offered(...here, 'plan', 'remove', "''").trim(), 'n1');
  assert.equal(offered(...here, 'lab', 'ssh', "''").trim(), 'n1');
});

test('a shell that is not known is refused with those that are', t => {
  assertFails(kfsIn(tempFolder(t))('complete', 'tcsh'), 2, /no completion for tcsh[\s\S]*bash, zsh, fish/);
});

test('bash completes without the package bash-completion, and can load the script twice', t => {
  const script = `text=$("$0" complete bash); eval "$text"; eval "$text"
    COMP_LINE="kfs --book $1 stat"; COMP_POINT=\${#COMP_LINE}; compopt() { :; }
    __kfs_complete; echo "\${COMPREPLY[@]}"`;
  const { stdout, stderr } = spawnSync('bash', ['--norc', '-c', script, KFS, bookFolder(t, {})], {
    encoding: 'utf8',
  });
  assert.deepEqual([stdout, stderr], ['status\n', '']);
});
