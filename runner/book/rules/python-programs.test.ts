import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileChapter } from '../chapter.ts';
import { sortFindings } from '../finding.ts';
import { step } from '../testing/books.ts';
import { PYFLAKES_MISSING, pythonPrograms } from './python-programs.ts';
import { stepTexts } from './rule.ts';

const texts = (...sources: string[]) => stepTexts([compileChapter(sources.join('\n'), 'c.mdx')]);

test('pyflakes: mistakes at their place in the page, however the program is given', async () => {
  const { findings } = await pythonPrograms(
    texts(
      step('file', "install -D -m 0755 /dev/stdin /bin/a <<'EOF'\n#!/usr/bin/python3\nprint(lost)\nEOF"),
      step('fed', "sudo python3 <<'EOF'\nprint(1)\nif True\n    pass\nEOF"),
      step('quoted', "python3 -c 'import os'"),
      step('plan', 'python3 <<EOF\nprint("$KFS_HOME", $KFS_CEPH_COPIES)\nEOF'),
    ),
  );
  assert.deepEqual(
    sortFindings(findings).map(({ place, what, why }) => `${place.line}:${place.column} ${what}: ${why}`),
    [
      "4:7 a mistake in a script inside `file`: undefined name 'lost'",
      "15:8 a mistake in a script inside `fed`: expected ':'",
      "25:13 a mistake in a script inside `quoted`: 'os' imported but unused",
    ],
  );
});

test('pyflakes: if it is missing, that is said, but only for a book that has Python', async () => {
  const lint = (text: string) => pythonPrograms(texts(step('a', text)), '/nowhere/pyflakes3');
  assert.deepEqual(await lint("python3 -c 'pass'"), { findings: [], notice: PYFLAKES_MISSING });
  assert.deepEqual(await lint('true'), { findings: [] });
});
