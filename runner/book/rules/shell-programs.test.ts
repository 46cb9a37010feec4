import assert from 'node:assert/strict';
import { test } from 'node:test';
import { installLine } from '../../../base/host-packages.ts';
import { compileChapter } from '../chapter.ts';
import { sortFindings } from '../finding.ts';
import { brief, fence, step } from '../testing/books.ts';
import { stepTexts } from './rule.ts';
import { SHELLCHECK_MISSING, shellPrograms } from './shell-programs.ts';

const texts = (...sources: string[]) => stepTexts([compileChapter(sources.join('\n'), 'c.mdx')]);

test('shell-syntax: what bash cannot read, at its line, checks too', async () => {
  const sources = [
    step('fine', 'if true; then\n  true\nfi'),
    step('open', 'echo ok\nif true; then\n  true'),
    step('quote', 'echo ok\necho "a'),
    fence('step="check" on="first"', 'true') + fence('check="check"', 'done'),
    step('document', 'cat <<EOF\na'),
  ];
  const { findings } = await shellPrograms(texts(...sources), '/nowhere/shellcheck');
  assert.deepEqual(
    brief(findings).map(line => line.replace('c.mdx:', '')),
    [
      "14:1 shell-syntax: bash can't parse the text of `open`",
      "23:1 shell-syntax: bash can't parse the text of `quote`",
      "34:1 shell-syntax: bash can't parse the check of `check`",
      "39:1 shell-syntax: bash can't parse the text of `document`",
    ],
  );
});

test('shellcheck: a program that is missing is said once, with how to install it', async () => {
  const result = await shellPrograms(texts(step('a', 'x'), step('b', 'y')), '/nowhere/shellcheck');
  assert.deepEqual(result, { findings: [], notice: SHELLCHECK_MISSING });
  assert.ok(SHELLCHECK_MISSING.endsWith(`(to install it: ${installLine([{ package: 'shellcheck' }])})`));
  assert.match(SHELLCHECK_MISSING, /to install it: .* shellcheck/i);
});

test('shellcheck: warnings at their line and column', async () => {
  const sources = [
    step('a', 'x=1\necho "$y"\nfor i in "$@"; do true; done'),
    '- item\n\n  ```sh show="b" on="first"\n  true\n  echo $(ls) "$z"\n  ```\n',
  ];
  const { findings } = await shellPrograms(texts(...sources));
  assert.deepEqual(
    brief(sortFindings(findings)).map(line => line.replace('c.mdx:', '')),
    [
      '2:1 shellcheck: SC2034 in the text of `a`',
      '3:7 shellcheck: SC2154 in the text of `a`',
      '4:1 shellcheck: SC2034 in the text of `a`',
      '15:8 shellcheck: SC2046 in the text of `b`',
      '15:15 shellcheck: SC2154 in the text of `b`',
    ],
  );
});

test("shellcheck: the plan's variables are defined, and a step ends at its first failure", async () => {
  const { findings } = await shellPrograms(texts(step('a', 'cd "$KFS_HOME"\nls "$KFS_ANYTHING"')));
  assert.deepEqual(findings, []);
});

test('shellcheck: one text that it cannot read does not hide the others', async () => {
  const { findings } = await shellPrograms(texts(step('a', 'echo "'), step('b', 'echo "$y"')));
  assert.deepEqual(
    findings.map(({ rule, place }) => `${place.line} ${rule}`),
    ['2 shell-syntax', '10 shellcheck'],
  );
});

test('shellcheck: programs inside a step, at their place in the page', async () => {
  const write = (opening: string, body: string) => `install -D -m 0755 /dev/stdin ${opening}\n${body}\nEOF`;
  const cases: [string, string[]][] = [
    [write("/bin/a <<'EOF'", '#!/bin/sh\necho "$lost"'), ['3:7 SC2154']],
    [write("/etc/a.sh <<'EOF'", '[[ -e /a ]]'), ['2:1 SC3010']],
    [write("/bin/a <<'EOF'", '#!/bin/bash\n[[ -e /a ]]'), []],
    [write('/bin/a <<EOF', '#!/bin/sh\nx=$KFS_HOME\necho "\\$x \\$lost"'), ['4:12 SC2154']],
    [write('/etc/a.conf <<EOF', 'if "no shell'), []],
    ["sudo sh -c 'cd /a\n  ls'", ['1:13 SC2164']],
    ["sudo sh -ec 'cd /a\n  ls'", []],
    ['ssh n1 \'\n  echo "$lost"\'', ['2:9 SC2154']],
    [
      'kubectl apply -f - <<EOF\napiVersion: v1\ncommand:\n  - sh\n  - -c\n  - |\n    true\n    echo "\\$lost"\nEOF',
      ['8:12 SC2154'],
    ],
  ];
  const found = await Promise.all(cases.map(([text]) => shellPrograms(texts(step('a', text)))));
  assert.deepEqual(
    found.map(({ findings }) =>
      findings.map(({ place, what }) => `${place.line - 1}:${place.column} ${what.split(' ')[0]}`),
    ),
    cases.map(([, expected]) => expected),
  );
});

test('shellcheck: a book that several processes share has all its findings, each at its line', async () => {
  const sources = Array.from({ length: 102 }, (_, at) =>
    fence(`show="s${at}" on="all"`, at < 100 ? 'true' : 'unused=1'),
  );
  const all = texts(...sources);
  const { findings } = await shellPrograms(all);
  assert.deepEqual(
    sortFindings(findings).map(({ place }) => place),
    all.slice(100).map(text => text.at(0)),
  );
});
