import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { formatError } from '../../base/errors.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { loadPlan, loadPlanIfAny, PlanError, parsePlan } from './load.ts';
import { ONE, replaced, THREE } from './testing/plans.ts';
import { VERSIONS } from './versions.ts';

const findings = (text: string): string[] =>
  parsePlan(text, 'cluster.yaml').issues.map(
    ({ place, what }) => `${place.file}:${place.line}:${place.column}: ${what}`,
  );

test('a short plan is completed with defaults', () => {
  const { plan, issues } = parsePlan(ONE, 'cluster.yaml');
  assert.deepEqual(issues, []);
  assert.equal(plan?.domain, 'kfs.home.arpa');
  assert.equal(plan?.api.name, 'api.kfs.home.arpa');
  assert.deepEqual(plan?.network.dns, ['192.0.2.1']);
  assert.deepEqual(plan?.network.time, ['192.0.2.1']);
  assert.deepEqual([plan?.pods, plan?.services], ['10.244.0.0/16', '10.96.0.0/16']);
  assert.deepEqual(plan?.versions, { ...VERSIONS });
  assert.deepEqual([plan?.ssh.user, plan?.mirror.port, plan?.machines[0]?.power], ['core', 8080, 'manual']);
});

test('a pinned version replaces one default and leaves the others', () => {
  const { plan } = parsePlan(`${ONE}versions: {etcd: 3.6.9}\n`, 'cluster.yaml');
  assert.deepEqual(plan?.versions, { ...VERSIONS, etcd: '3.6.9' });
});

test('a MAC address may be written in any usual way and is one afterwards', () => {
  for (const mac of ['52:54:00:AB:CD:EF', '52-54-00-ab-cd-ef', '5254.00ab.cdef', '"525400abcdef"']) {
    const { plan } = parsePlan(replaced(ONE, '52:54:00:00:00:01', mac), 'cluster.yaml');
    assert.equal(plan?.machines[0]?.mac, '52:54:00:ab:cd:ef', mac);
  }
});

test('files of ssh are relative to the plan, and ~ is the home', () => {
  const { plan } = parsePlan(`${ONE}ssh: {key: keys/id, config: ~/lab.conf}\n`, '/some/where/cluster.yaml');
  assert.equal(plan?.ssh.key, '/some/where/keys/id');
  assert.equal(plan?.ssh.config, join(homedir(), 'lab.conf'));
});

const adding = (line: string) => ['name: home', `name: home\n${line}`] as const;

const SHAPE: [from: string, to: string, finding: string][] = [
  ['  router: 192.0.2.1\n', '', '2:1: `network.router` is missing'],
  ['    disk: /dev/vda\n', '', '9:5: `machines[0].disk` is missing'],
  ['  router:', '  ruoter:', '4:3: there is no field `ruoter` in `network`'],
  ['name: home', 'name: My_Home', '1:7: `My_Home` is not a DNS label'],
  ['name: n1', 'name: n_1', '9:11: `n_1` is not a DNS label'],
  ['api:', 'api:\n  name: 10.0.0.1', '7:9: `10.0.0.1` is not a full DNS name'],
  ['api:', 'api:\n  name: "*.kfs.home.arpa"', '7:9: `*.kfs.home.arpa` is not a full DNS name'],
  [...adding('domain: "*.home.arpa"'), '2:9: `*.home.arpa` is not a full DNS name'],
  [...adding('domain: home'), '2:9: `home` is not a full DNS name'],
  ['machines:', 'machines: []\nformer:', '8:11: the plan has no machine'],
  ['192.0.2.21', '192.0.2.321', '11:14: `192.0.2.321` is not an IPv4 address'],
  ['192.0.2.0/24', '192.0.2.7/24', "3:11: `192.0.2.7/24` doesn't start with the first address of the range"],
  ['192.0.2.0/24', '192.0.2.0', '3:11: `192.0.2.0` is not an IPv4 range'],
  ['52:54:00:00:00:01', '52:54:00:00:01', '10:10: `52:54:00:00:01` is not a MAC address'],
  [
    '52:54:00:00:00:01',
    '53:54:00:00:00:01',
    "10:10: `53:54:00:00:00:01` doesn't belong to a single network card",
  ],
  ['storage, node]', 'storage, master]', '12:37: there is no role `master`'],
  ['[etcd, control, storage, node]', '[]', '12:12: the machine has no role'],
  ['disk: /dev/vda', 'disk: sda', '13:11: `sda` is not the path of a disk'],
  ['disk: /dev/vda', 'disk: /dev/../etc', '13:11: `/dev/../etc` is not the path of a disk'],
  ['name: home', 'name: [home]', '1:7: `name` is a list, but it must be text'],
  ['data: [/dev/vdb]', 'data: /dev/vdb', '14:11: `machines[0].data` is `/dev/vdb`, but it must be a list'],
  ['name: home', 'name:', '1:6: `name` is empty, but it must be text'],
  ['name: home', 'name: 12', '1:7: `name` is read as a number'],
  ['  workstation:', '  time: [timeserver]\n  workstation:', "5:10: `timeserver` can't be a time server"],
  [...adding('versions: {etcd: v3.7.3}'), '2:18: `v3.7.3` is not a version'],
  [...adding('versions: {etcd: 3.7}'), '2:18: `versions.etcd` is read as a number'],
  [...adding('versions: {flannel: 1.0.0}'), '2:12: there is no field `flannel` in `versions`'],
  [...adding('ssh: {user: my self}'), "2:13: `my self` can't be the login user"],
  [...adding('ssh: {key: a%b}'), "2:12: `a%b` can't be used as a file name here"],
  [...adding('mirror: {port: 70000}'), '2:16: Too big: expected number to be <=65535'],
  ['    data:', '    power: wizard\n    data:', '14:12: there is no power driver `wizard`'],
  [...adding('name: away'), "2:1: this isn't valid YAML: Map keys must be unique"],
  [...adding('mirror: {port: "8080"}'), "2:16: `mirror.port` is text, because it's in quotes"],
  ['name: home', 'a: b\n---\nname: home', '2:1: these three dashes begin a second document'],
  ['name: home', 'name: "home', '15:1: this isn\'t valid YAML: Missing closing "quote'],
];

for (const [from, to, finding] of SHAPE)
  test(`a wrong form is found at its place: ${finding}`, () => {
    const found = findings(replaced(ONE, from, to));
    assert.ok(found.includes(`cluster.yaml:${finding}`), found.join('\n'));
  });

test('an empty file, a text and a list are no plan', () => {
  for (const text of ['', '# only a comment\n', 'hello\n', '- a\n']) {
    assert.match(findings(text).join(), /there is no plan in this file/, text);
  }
});

test('a misspelt field is answered with the right one', () => {
  const [issue] = parsePlan(replaced(ONE, '  workstation:', '  worksation:'), 'f').issues.filter(({ what }) =>
    what.includes('no field'),
  );
  assert.equal(issue?.next, 'did you mean `workstation`?');
});

test('all problems are told at once, of form and of sense, in the order of the file', () => {
  const text = replaced(
    replaced(replaced(THREE, 'name: home', 'name: HOME'), '192.0.2.22', '192.0.2.21'),
    ':00:03',
    ':00:0x',
  );
  assert.deepEqual(
    findings(text).map(line => line.split(':')[1]),
    ['1', '17', '22'],
  );
});

test('a broken value is not judged again for its sense', () => {
  const text = replaced(ONE, 'roles: [etcd, control, storage, node]', 'roles: nothing');
  assert.equal(findings(text).length, 1);
});

test('an alias is read, and a problem in it is shown where it is', () => {
  const text = `${replaced(ONE, 'roles: [etcd, control, storage, node]', 'roles: &all [etcd, control, storage, node]')}    power: lab\n`;
  assert.deepEqual(findings(text), []);
  assert.match(findings(replaced(ONE, 'name: home', 'name: *nowhere')).join(), /Unresolved alias/);
});

test('a text that would unfold to millions of values is refused', () => {
  const rows = [
    'a: &a [x,x,x,x,x,x,x,x,x]',
    ...'bcdefghi'.split('').map((key, index) => `${key}: &${key} [${`*${'abcdefghi'[index]},`.repeat(9)}]`),
  ];
  assert.match(findings(`${rows.join('\n')}\n`).join(), /alias/i);
});

test('loadPlan throws all issues with their places and the next action', t => {
  const dir = tempFolder(t);
  const file = join(dir, 'cluster.yaml');
  writeFileSync(file, replaced(replaced(ONE, 'name: home', 'name: HOME'), '/dev/vdb', '/dev/vda'));
  assert.throws(
    () => loadPlan(file),
    (error: unknown) => {
      assert.ok(error instanceof PlanError && error.code === 'plan-invalid');
      assert.equal(error.issues.length, 2);
      assert.match(
        formatError(error),
        /cluster\.yaml:1:7: .*\n {2}→ [^\n]+\n.*cluster\.yaml:14:12: .*\n {2}→ [^\n]+\n {2}→ correct/s,
      );
      return true;
    },
  );
  writeFileSync(file, ONE);
  assert.equal(loadPlan(file).name, 'home');
});

test('a plan that is not there is plan-missing, one that cannot be read is not', t => {
  const dir = tempFolder(t);
  assert.throws(() => loadPlan(join(dir, 'none.yaml')), { code: 'plan-missing' });
  assert.throws(() => loadPlan(dir), { code: 'state-broken' });
  assert.equal(loadPlanIfAny(join(dir, 'none.yaml')), null);
  assert.throws(() => loadPlanIfAny(dir));
});

test('a name that Kubernetes would read as something else is refused, however it is written here', () => {
  const refused = ['"42"', '"433e40"', 'on', 'no', 'n', '"08"', '"0x1f"', '2026-12-18', '"null"'];
  for (const name of refused) {
    const text = replaced(replaced(ONE, 'name: home', `name: ${name}`), 'name: n1', `name: ${name}`);
    assert.equal(
      findings(text).filter(line => /as a number, a date, or yes or no/.test(line)).length,
      2,
      name,
    );
  }
  for (const name of ['e5', '1a', '12-34', 'north', 'x86'])
    assert.deepEqual(findings(replaced(ONE, 'name: n1', `name: ${name}`)), [], name);
  assert.match(findings(`${ONE}domain: "10.e5"\n`).join(), /reads `10\.e5` as a number/);
});

test('what cannot be seen is named at its place, and nothing that follows from it', () => {
  const odd = replaced(ONE, 'subnet: ', 'subnet:\u00a0');
  assert.deepEqual(findings(odd), [
    "cluster.yaml:3:10: this space is a special character (U+00A0) that YAML doesn't accept, probably copied from a web page",
  ]);
  assert.deepEqual(findings(`\ufeff${ONE}# f\u00a0r \ufffd\n`.replaceAll('\n', '\r\n')), []);
  const saved = (coding: BufferEncoding) =>
    findings(Buffer.from(`${ONE}ssh: {key: schlüssel}\n`, coding).toString());
  assert.deepEqual(saved('utf16le'), ['cluster.yaml:1:1: the file is saved as UTF-16']);
  assert.deepEqual(saved('latin1'), ["cluster.yaml:15:16: this character isn't in UTF-8"]);
  assert.deepEqual(saved('utf8'), []);
});

test('roles of other programs are each told once', () => {
  assert.deepEqual(findings(replaced(ONE, '[etcd, control, storage, node]', '[etcd, master, worker]')), [
    'cluster.yaml:12:19: there is no role `master`',
    'cluster.yaml:12:27: there is no role `worker`',
  ]);
});

test('a machine may take over what another one says', () => {
  const first = replaced(ONE, '  - name: n1', '  - &n1\n    name: n1');
  const text = `${first}  - { <<: *n1, name: n2, mac: 52:54:00:00:00:02, address: 192.0.2.22, roles: [node] }\n`;
  const { plan, issues } = parsePlan(text, 'cluster.yaml');
  assert.deepEqual(issues, []);
  assert.deepEqual(
    plan?.machines.map(({ name, disk }) => `${name} ${disk}`),
    ['n1 /dev/vda', 'n2 /dev/vda'],
  );
});

test('a Markdown fence and CR line endings are named as the cause', () => {
  assert.match(parsePlan(`\`\`\`yaml\n${ONE}\`\`\`\n`, 'c').issues[0]!.what, /Markdown/);
  assert.match(parsePlan(ONE.replaceAll('\n', '\r'), 'c').issues[0]!.what, /carriage return/);
});
