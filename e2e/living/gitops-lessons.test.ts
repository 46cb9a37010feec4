import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { stepById } from '../../runner/book/order.ts';
import { book } from './machine.ts';

/** Whether `lessons-only` passes in a clone of an empty repository, after these commands. */
async function passesAfter(commands: string): Promise<boolean> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-lessons-'));
  const options = { cwd: folder.path, env: { KFS_STATE: folder.path, GIT_CONFIG_GLOBAL: '/dev/null' } };
  const prepare = `${stepById(book, 'gitops-lessons').text}
    git() { command git -c user.name=reader -c user.email=reader@example.org "$@"; }
    git init --bare origin; git clone origin clone; git clone origin other; cd clone
    write() { install -D /dev/stdin "$1" <<< "$RANDOM"; }
    commit() { write "$1"; git add "$1"; git commit --message="$2"; }
    ${commands}`;
  await execa('bash', ['-ec', prepare], options);
  const result = await execa('../bin/lessons-only', { cwd: join(folder.path, 'clone'), reject: false });
  assert.equal(result.failed, /your own work/.test(result.stderr), result.stderr);
  return !result.failed;
}

const GREETING = "commit apps/greeting/web.yaml 'Add a greeting'";

test("the lessons go on in an empty repository, and after their own commits and an interrupted lesson's files", async () => {
  assert.ok(await passesAfter(''));
  assert.ok(await passesAfter(`${GREETING}; git revert --no-edit HEAD; git push origin HEAD`));
  assert.ok(await passesAfter('write apps/notes.yaml; write .sops.yaml; git add .sops.yaml'));
});

test("the lessons stop at the reader's commits, pushed or not, and at uncommitted changes", async () => {
  for (const work of [
    `${GREETING}; commit apps/shop.yaml 'Add my shop'`,
    "cd ../other; commit apps/shop.yaml 'Add my shop'; git push origin HEAD",
    `${GREETING}; echo mine >> apps/greeting/web.yaml`,
    'write apps/feeds/mine.yaml',
  ])
    assert.equal(await passesAfter(work), false, work);
});

/** Runs `gitops-repository` and its check twice, after these commands. Resolves with the origin's commits and files. */
async function originAfter(commands: string): Promise<string> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-repository-'));
  const { text, check } = stepById(book, 'gitops-repository');
  const script = `export KFS_HOME=$PWD KFS_STATE=$PWD KFS_PKI=$PWD KFS_DOMAIN=home.test KFS_VERSION_AGE=1
    export KFS_GITOPS_REPOSITORY=$PWD/origin KFS_GITOPS_BRANCH=main PATH=$PWD:$PATH
    program() { printf '#!/bin/sh\n%s\n' "$2" | install -D /dev/stdin "$1"; }
    program mirror/age/1/amd64/age-keygen 'echo age1key'; program kubectl true
    step() { bash -euo pipefail -c "$0" && bash -euo pipefail -c "$1"; }
    commit() { echo mine > "$2/.sops.yaml"; git -C "$2" add .; git -C "$2" -c user.name=r -c user.email=r@example.org commit -m "$1"; }
    { git init --bare --initial-branch=master origin; git clone origin other; ${commands}; } >&2
    { step "$1" && step "$1"; } >&2 || echo refused
    git -C origin log --all --format='%D: %s' --name-only; cat gitops/.sops.yaml || true`;
  const env = { GIT_CONFIG_GLOBAL: '/dev/null' };
  const { stdout } = await execa('bash', ['-ec', script, text, check!.text], { cwd: folder.path, env });
  return stdout.replace(/\s+/g, ' ');
}

test("an empty repository gets one commit on the plan's branch, also after a push has failed", async () => {
  const refusing = 'program origin/hooks/pre-receive false; step "$1" || rm origin/hooks/pre-receive';
  for (const before of ['true', 'git clone origin gitops', refusing])
    assert.match(
      await originAfter(before),
      /^main: Prepare for Flux .sops.yaml apps.README creation.*age1key/,
    );
});

test('nothing is pushed to a repository with content, or in place of one that Flux has deployed', async () => {
  const pushed = (branch: string) => `commit Mine other; git -C other push origin HEAD:${branch}`;
  assert.equal(await originAfter(pushed('main')), 'main: Mine .sops.yaml mine');
  assert.match(await originAfter(pushed('master')), /^refused HEAD -> master: Mine .sops.yaml mine$/);
  assert.equal(await originAfter('git clone origin gitops; commit Mine gitops'), 'refused mine');
  assert.equal(await originAfter("program kubectl 'echo main@sha1:00'"), 'refused');
});

test('each lesson that pushes to the repository asks first', () => {
  const pushing = book.steps.filter(
    ({ id, text }) => id !== 'gitops-repository' && /\bgit push(?! --dry-run)/.test(text),
  );
  assert.ok(pushing.length > 0);
  for (const { id, text } of pushing) assert.match(text.split(/\bgit (?!clone)/)[0]!, /^lessons-only$/m, id);
});
