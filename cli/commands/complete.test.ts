import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { PLAN } from '../../cluster/pki/testing/lab.ts';
import { bookFolder, step } from '../../runner/book/testing/books.ts';
import { CHECKOUT } from '../../runner/state.ts';

const KFS = join(CHECKOUT, 'kfs');

test('bash offers steps, chapters and machines, with no kfs on PATH', t => {
  const book = bookFolder(t, {
    'content/docs/1/1-one.mdx': `---\ntitle: One\n---\n\n## Do it\n\n${step('make', 'x', 'on="workstation"')}`,
  });
  const completion = spawnSync(KFS, ['complete', 'bash'], { encoding: 'utf8' }).stdout;
  const offered = (...words: string[]) => {
    // Debian's bash-completion gives the words; here they are given by hand.
    const script = `${completion}
      _get_comp_words_by_ref() { words=(./kfs ${words.join(' ')}); cword=$((\${#words[@]} - 1)); cur=\${words[cword]}; }
      __kfs_complete; printf '%s\\n' "\${COMPREPLY[@]}"`;
    const env = { ...process.env, PATH: '/usr/bin:/bin' };
    return spawnSync('bash', ['-c', script], { cwd: '/', encoding: 'utf8', env }).stdout;
  };
  const here = ['--book', book, '--state', join(book, 'state')];
  assert.match(offered(...here, 'run', 'ma'), /^make\b/m);
  assert.match(offered(...here, 'run', '--from', '1/'), /^1\/one\b/m);
  assert.match(offered(...here, 'run', '--on', 'work'), /^workstation\b/m);
  assert.match(offered(...here, 'stop', 'ma'), /^make\b/m);

  mkdirSync(join(book, 'state'));
  writeFileSync(join(book, 'state', 'cluster.yaml'), PLAN);
  assert.match(offered(...here, 'stop', '--on', "''"), /^n1\b[\s\S]*^workstation\b/m);
  assert.match(offered(...here, 'plan', 'env', "''"), /^n1\b[\s\S]*^workstation\b/m);
  assert.equal(offered(...here, 'plan', 'remove', "''").trim(), 'n1');
  assert.equal(offered(...here, 'lab', 'ssh', "''").trim(), 'n1');
});

test('a shell that is not known is refused with those that are', () => {
  const { status, stderr } = spawnSync(KFS, ['complete', 'tcsh'], { encoding: 'utf8' });
  assert.equal(status, 2);
  assert.match(stderr, /no completion for tcsh[\s\S]*bash, zsh, fish/);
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
