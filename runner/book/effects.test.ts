// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the shell's.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execaSync } from 'execa';
import { effectsOf } from './effects.ts';
import { expandWord, UNKNOWN } from './shell/expand.ts';

const VARIABLES = { KFS_MACHINE: 'n1', KFS_LIST: 'a/b c' };
const brief = (text: string, host = 'n1') =>
  effectsOf(text, host, VARIABLES).map(({ host, always, does, ...rest }) =>
    `${host}${always ? '' : '?'} ${does} ${Object.values(rest)
      .map(value => (typeof value === 'string' ? value : JSON.stringify(value)))
      .join(' ')}`.replaceAll(UNKNOWN, '…'),
  );

test('a file is followed from the workstation through functions, loops, and ssh', () => {
  const text = `at() { ssh -F config "$KFS_MACHINE" "$@"; }
for name in $KFS_LIST; do at sudo install -m 0600 /dev/stdin "/etc/\${name%/*}" < "/state/$name"; done
at 'cd /opt && sudo tee x' <<< hello
install -m 0644 /dev/stdin /etc/on-the-workstation < /state/x
for other in $(cat list); do ssh "$other" sudo rm /etc/{p,q}; done`;
  assert.deepEqual(brief(text, 'workstation'), [
    'n1 write /etc/a {"file":"/state/a/b"} 0600',
    'n1 write /etc/c {"file":"/state/c"} 0600',
    'n1 write /opt/x',
    '… remove /etc/p',
    '… remove /etc/q',
  ]);
});

test('each member of an archive has the directory that was named before it', () => {
  const text =
    "cd /pki\ntar --create -C a x --directory=../b . | ssh n1 'sudo tar --extract --directory=/etc/k'";
  const members = [
    { directory: '/pki/a', name: 'x' },
    { directory: '/pki/b', name: '.' },
  ];
  assert.deepEqual(brief(text, 'workstation'), [`n1 unpack /etc/k ${JSON.stringify({ members })}`]);
});

test('contents are known only if nothing in them is computed', () => {
  const install = 'sudo install -m 0644 /dev/stdin';
  const text = `${install} /a <<EOF\n$KFS_MACHINE \\$HOME\nEOF\n${install} /b <<EOF\n$(date)\nEOF
cat /c | ${install} /c\nif true; then ${install} /d <<< "$unset"; fi\nsudo sh -c 'echo 1 > /e'`;
  assert.deepEqual(brief(text), [
    'n1 write /a {"text":"n1 $HOME\\n"} 0644',
    'n1 write /b 0644',
    'n1 write /c 0644',
    'n1? write /d 0644',
    'n1 write /e',
  ]);
});

test("systemd's commands leave links and drop-ins", () => {
  const text =
    'systemctl enable --now a b.timer\nsystemctl mask c\nsystemctl set-property d CPUWeight=9\nsudo systemd-run --unit=e sleep 1';
  assert.deepEqual(brief(text), [
    'n1 enable a.service',
    'n1 enable b.timer',
    'n1 link /etc/systemd/system/c.service /dev/null',
    'n1 write /etc/systemd/system.control/d.service.d/50-CPUWeight.conf',
    'n1 write /run/systemd/transient/e.service',
  ]);
});

function* mixtures(pieces: string[], count: number, most: number): Generator<string> {
  let seed = 93;
  const below = (limit: number) => {
    seed = (seed * 48271) % 2147483647;
    return seed % limit;
  };
  while (count-- > 0)
    yield Array.from({ length: 1 + below(most) }, () => pieces[below(pieces.length)]).join('');
}

test('words expand as bash expands them', () => {
  const pieces = [
    '/x',
    '${KFS_LIST}',
    '"$KFS_LIST"',
    "'$KFS_LIST'",
    '"${KFS_LIST%/*}"',
    '${KFS_LIST##*/}',
    '{-p,"$KFS_LIST"}',
    '"{p,q}"',
    '\\ ',
    '"\\$\\x"',
    '"$@"',
    '$1',
  ];
  const words = [...mixtures(pieces, 400, 4)];
  const script = words.map(word => `printf '[%s]' ${word}; echo`).join('\n');
  const { stdout } = execaSync('bash', ['-f', '-s', 'one', 'two 2'], { input: script, env: VARIABLES });
  const ours = (word: string) =>
    expandWord(word, { variables: VARIABLES, args: ['one', 'two 2'] })
      .map(field => `[${field}]`)
      .join('');
  for (const [index, line] of stdout.split('\n').entries())
    assert.equal(ours(words[index]!), line, words[index]);
});

test('any text comes to an end', () => {
  const pieces = [
    'f() { f; f; }\n',
    'f ',
    'ssh n1 ',
    'sh -c ',
    'install ',
    'for a in ',
    '; do ',
    'done',
    '"',
    "'",
    '$(',
    ')',
    '${',
    '{a,b}',
    '`',
    '\\',
    '<<E\n',
    '>',
    '|',
    '\n',
    'constructor ',
  ];
  for (const text of mixtures(pieces, 1000, 12)) effectsOf(text, 'n1', VARIABLES);
});

test('a write is certain only if no condition or early exit can skip it', () => {
  const text = `test -e /x || sudo touch /etc/a
test -e /x && { echo | sudo tee /etc/b; }
sudo touch /etc/c || true
test -e /x || exit 1
once() { test ! -e /x || return; sudo touch /etc/d; }
once
sudo touch /etc/e
if test -e /x; then exit 0; fi
sudo touch /etc/f`;
  const certain = brief(text).filter(line => !line.startsWith('n1?'));
  assert.deepEqual([brief(text).length, certain], [6, ['n1 write /etc/e']]);
});
