import assert from 'node:assert/strict';
import {
  chmodSync,
  lstatSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { composePlan } from './compose.ts';
import { createPlan, editPlan, type PlanEdit, planDigest, savePlan } from './edit.ts';
import type { PlanPath } from './issue.ts';
import type { WrittenPlan } from './schema.ts';
import { valueAt } from './shape.ts';
import { ONE, replaced, THREE } from './testing/plans.ts';
import { plainData } from './yaml-text.ts';

const HAND = `# my cluster
name: home # the name

network:
  subnet: 192.0.2.0/24 # lan
  router: "192.0.2.1"
  workstation: 192.0.2.10
  dns:
    - 192.0.2.1 # first
    - 192.0.2.9 # second
api: {address: 192.0.2.20}
# --- machines
machines:
  # the big ones
  - name: n1
    mac: 52-54-00-00-00-0A # on the label
    address: 192.0.2.21
    roles: [etcd, control, storage, node]
    disk: /dev/vda
    data: [/dev/vdb] # the big one
  # the second
  - name: n2 # two
    mac: 52:54:00:00:00:02
    address: 192.0.2.22
    roles:
      - node
    disk: /dev/vda

# the end
`;

const NEW = {
  name: 'n3',
  mac: '52:54:00:00:00:03',
  address: '192.0.2.23',
  roles: ['node'],
  disk: '/dev/sda',
};
const set = (path: PlanPath, value: unknown): PlanEdit => ({ path, value });
const edited = (text: string, ...edits: PlanEdit[]) => editPlan(text, edits, 'cluster.yaml');

const EDITS: [edit: PlanEdit, from: string, to: string][] = [
  [set(['name'], 'away'), 'home #', 'away #'],
  [set(['network', 'router'], '192.0.2.2'), '"192.0.2.1"', '"192.0.2.2"'],
  [set(['machines', 0, 'data'], ['/dev/vdb', '/dev/vdc']), '[/dev/vdb]', '[/dev/vdb, /dev/vdc]'],
  [set(['network', 'dns'], ['192.0.2.7', '192.0.2.9']), '- 192.0.2.1', '- 192.0.2.7'],
  [set(['machines', 1, 'roles'], ['node', 'storage']), '- node\n', '- node\n      - storage\n'],
  [set(['network', 'dns'], ['192.0.2.1']), '    - 192.0.2.9 # second\n', ''],
  [set(['network', 'dns', 1], null), '    - 192.0.2.9 # second\n', ''],
  [set(['network', 'dns'], null), '  dns:\n    - 192.0.2.1 # first\n    - 192.0.2.9 # second\n', ''],
  [set(['api', 'name'], 'k.kfs.home.arpa'), '.20}', '.20, name: k.kfs.home.arpa}'],
  [set(['ssh', 'user'], 'joe'), '\n# the end', 'ssh:\n  user: joe\n\n# the end'],
  [set(['network', 'time'], ['time.example.org']), 'api:', '  time: [time.example.org]\napi:'],
  [
    { addMachine: NEW },
    '\n# the end',
    `  - name: n3\n    mac: ${NEW.mac}\n    address: 192.0.2.23\n    roles: [node]\n    disk: /dev/sda\n\n# the end`,
  ],
];

test('an edit changes only its own place, and keeps the style of lists and quotes', () => {
  for (const [edit, from, to] of EDITS) assert.equal(edited(HAND, edit).text, replaced(HAND, from, to));
});

test('a removed machine takes the comment above it only if that is about no other', () => {
  const without = (comment: string) =>
    edited(HAND.replace('the second', comment), { removeMachine: 'n2' }).text;
  assert.equal(without('n2 is borrowed'), HAND.replace(/ {2}# the second[\s\S]*vda\n\n/, '\n'));
  for (const comment of ['rack 2', 'n2 and n1 share a fuse', '- name: attic', 'a sentence about\n  # n2'])
    assert.ok(without(comment).endsWith(`  # ${comment}\n\n# the end\n`), comment);
});

test('a removed first machine leaves the comment on the list', () => {
  const { text } = edited(HAND, { removeMachine: 'n1' });
  assert.ok(text.includes('  # the big ones\n  # the second\n  - name: n2 # two\n'), text);
});

test('every machine can go and another come', () => {
  const addMachine = { ...NEW, roles: ['etcd', 'control', 'node'] };
  const { plan, text } = edited(HAND, { removeMachine: 'n1' }, { removeMachine: 'n2' }, { addMachine });
  assert.equal(plan?.machines.map(({ name }) => name).join(), 'n3');
  assert.ok(text.includes('# the end'));
});

test('edits that make a wrong plan return the text and what is wrong with it, at its new line', () => {
  const edits = [set(['network', 'dns'], null), set(['machines', 1, 'address'], '192.0.2.21')];
  const { plan, issues, text } = edited(HAND, ...edits);
  assert.equal(plan, undefined);
  assert.equal(issues.length, 1);
  assert.match(text.split('\n')[(issues[0]?.place.line ?? 0) - 1] ?? '', /address: 192\.0\.2\.21/);
});

test('a value that YAML would read as something else is put in quotes', () => {
  for (const value of ['yes: no', '# not a comment', '12', 'a, b', '[x', '- x', 'null', '', "it's", '"'])
    for (const path of [['name'], ['api', 'address'], ['network', 'router']])
      assert.equal(valueAt(plainData(edited(HAND, set(path, value)).text), path), value);
});

test('a set of nothing new changes no byte', () => {
  for (const text of [HAND.replaceAll(' #', '    #'), ONE, THREE])
    assert.equal(edited(text, set(['name'], 'home'), set(['machines', 0, 'data'], ['/dev/vdb'])).text, text);
});

test('lines that end in CR LF go on doing so', () => {
  const { text } = edited(ONE.replaceAll('\n', '\r\n'), { addMachine: NEW }, set(['name'], 'away'));
  assert.doesNotMatch(text, /[^\r]\n/);
  assert.match(text, /name: away\r\n/);
});

test('the plan that init writes keeps every comment, and all but the spaces before them', () => {
  const text = composePlan(plainData(ONE) as WrittenPlan);
  const edits = [set(['ssh', 'key'], '~/.ssh/id'), set(['versions', 'etcd'], '3.6.9')];
  const after = edited(text, { addMachine: NEW }, ...edits);
  assert.deepEqual(after.issues, []);
  const undone = edited(
    after.text,
    { removeMachine: 'n3' },
    set(['ssh', 'key'], null),
    set(['versions', 'etcd'], null),
  );
  assert.equal(undone.text, text.replace(/(\S) +#/g, '$1 #'));
});

test('text that is not YAML, an alias and an unknown machine are refused, not guessed', () => {
  assert.throws(() => edited('name: "', set(['name'], 'x')), { code: 'refused' });
  assert.throws(() => edited('a: *x', set(['name'], 'x')), { code: 'refused' });
  assert.throws(() => edited('a: &x {b: 1}\nc: *x\n', set(['c', 'b'], 2)), { code: 'refused' });
  assert.throws(() => edited(ONE, { removeMachine: 'n7' }), { code: 'refused' });
});

function planFile(t: TestContext): string {
  const dir = tempFolder(t);
  const file = join(dir, 'cluster.yaml');
  writeFileSync(file, ONE);
  return file;
}

test('a save replaces the file as a whole and keeps its mode and its link', t => {
  const file = planFile(t);
  chmodSync(file, 0o640);
  const link = `${file}.link`;
  symlinkSync(file, link);
  savePlan(link, THREE, planDigest(ONE));
  assert.equal(readFileSync(file, 'utf8'), THREE);
  assert.equal(statSync(file).mode & 0o777, 0o640);
  assert.ok(lstatSync(link).isSymbolicLink());
  assert.deepEqual(readdirSync(join(file, '..')).sort(), [
    '.cluster.yaml.lock',
    'cluster.yaml',
    'cluster.yaml.link',
  ]);
});

test('a save over a text that someone else has changed is refused, and changes nothing', t => {
  const file = planFile(t);
  writeFileSync(file, `${ONE}# another hand\n`);
  assert.throws(() => savePlan(file, THREE, planDigest(ONE)), { code: 'refused' });
  assert.equal(readFileSync(file, 'utf8'), `${ONE}# another hand\n`);
});

test('a first plan replaces no other', t => {
  const file = planFile(t);
  assert.throws(() => createPlan(file, THREE, 0o600), { code: 'refused' });
  assert.equal(readFileSync(file, 'utf8'), ONE);
});
