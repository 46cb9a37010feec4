import assert from 'node:assert/strict';
import { copyFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../../base/testing/temp-folder.ts';
import { compileBook } from '../../book/compile.ts';
import { bookFolder, step } from '../../book/testing/books.ts';
import { exportChapter } from './script.ts';
import { writeScripts } from './write.ts';

test("scripts of an earlier plan are renamed or reported, and a person's own files stay", async t => {
  const dir = tempFolder(t);
  const page = `---\ntitle: One\n---\n\n## Do it\n\n${step('make', 'x', 'on="all"')}`;
  const { chapters, steps } = await compileBook(bookFolder(t, { 'content/docs/1/1-one.mdx': page }));
  const scriptsFor =
    (...hosts: string[]) =>
    () =>
      exportChapter({
        chapter: chapters[0]!,
        steps,
        subjectsOf: () => hosts,
        environment: () => ({}),
        renderEnv: () => '',
      });
  writeScripts(dir, ['a', 'b'], scriptsFor('n1', 'n2'));
  writeFileSync(join(dir, 'a/own.sh'), 'true');
  copyFileSync(join(dir, 'a/n2.sh'), join(dir, 'a/copy.sh'));
  const { outdated } = writeScripts(dir, ['a'], scriptsFor('n1'));
  assert.deepEqual(readdirSync(join(dir, 'a')).sort(), ['copy.sh', 'n1.sh', 'n2.sh.outdated', 'own.sh']);
  assert.deepEqual(outdated, [join(dir, 'b/n2.sh')]);
  assert.throws(() => writeScripts(dir, ['a'], scriptsFor('own')), /isn't an exported script/);
});
