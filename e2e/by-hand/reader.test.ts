import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { compileChapter } from '../../runner/book/chapter.ts';
import { statePaths } from '../../runner/state.ts';
import { Reader } from './reader.ts';

after(() => reader.closeTerminals());
const state = tempFolder();
const reader = new Reader(state, join(state, 'terminals.log'), new AbortController().signal);
const isThere = (file: string) => existsSync(join(statePaths(state).work, file));

function paste(meta: string, text: string): Promise<void> {
  const { steps } = compileChapter(`\`\`\`sh ${meta} on="workstation"\n${text}\n\`\`\`\n`, 'c.mdx');
  return reader.take({ step: steps[0]!, subject: 'workstation' });
}

test('a pasted text stops at a test that fails, before the command that the test guards', async () => {
  await assert.rejects(paste('show="a"', 'test -e no-such-disk\ntouch erased'), /exit status 1/);
  assert.equal(isThere('erased'), false);
});

test('a pasted text tidies up when it ends, and not when the terminal does', async () => {
  await paste('show="a"', "trap 'mv full tidied' EXIT\ntouch full");
  assert.equal(isThere('tidied'), true);
});

test('a text that is longer than the buffer of a terminal arrives whole', async () => {
  const lines = Array.from({ length: 500 }, (_, at) => `line ${at} of a long file`).join('\n');
  await paste('show="a"', `test "$(wc --lines <<EOF\n${lines}\nEOF\n)" = 500\ntouch whole`);
  assert.equal(isThere('whole'), true);
});

test('a requirement that needs time is repeated until it passes', async () => {
  await paste('gate="a" settle="1m"', 'echo >> tries\ntest "$(wc --lines < tries)" = 2');
});
