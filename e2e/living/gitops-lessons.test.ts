import assert from 'node:assert/strict';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { compileBook } from '../../runner/book/compile.ts';
import { stepById } from '../../runner/book/order.ts';
import { CHECKOUT } from '../../runner/state.ts';

const manifest = await compileBook(CHECKOUT);

/** Whether `lessons-only` passes in a clone of an empty repository, after these commands. */
async function passesAfter(commands: string): Promise<boolean> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-lessons-'));
  const options = { cwd: folder.path, env: { KFS_STATE: folder.path, GIT_CONFIG_GLOBAL: '/dev/null' } };
  const prepare = `${stepById(manifest, 'gitops-lessons').text}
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

test('each step that pushes to the repository asks first', () => {
  const pushing = manifest.steps.filter(({ text }) => /\bgit push(?! --dry-run)/.test(text));
  assert.ok(pushing.length > 0);
  for (const { id, text } of pushing) assert.match(text.split(/\bgit (?!clone)/)[0]!, /^lessons-only$/m, id);
});
