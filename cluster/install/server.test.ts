/** Real certificates, a real TLS server, and curl as the installer calls it. */

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, rmdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { promisify } from 'node:util';
import { replaceFile } from '../../base/replace-file.ts';
import { IMAGE_PATH } from '../../software/os-image/place.ts';
import { fullState } from '../pki/testing/lab.ts';
import { Armings, type InstallMachine } from './arming.ts';
import { type Asked, Requests } from './requests.ts';
import { serveInstall } from './server.ts';

const run = promisify(execFile);

const N1: InstallMachine = {
  ...{ name: 'n1', mac: '52:54:00:77:00:11', address: '127.0.0.1', disk: '/dev/ubda' },
  time: ['http://10.77.0.2:8080', '10.77.0.1'],
};
const soon = () => new Date(Date.now() + 60_000);
const DIGEST = 'd'.repeat(64);

async function workstation(t: TestContext) {
  const { root, pki } = fullState();
  const at = (...parts: string[]) => join(root, ...parts);
  replaceFile(at('mirror', IMAGE_PATH, 'os.raw.zst.sha256'), `${DIGEST}  os.raw.zst\n`);
  replaceFile(at('mirror', IMAGE_PATH, 'os.raw.size'), '4096\n');
  replaceFile(at('os', 'n1.ign'), '{"the": "host key"}\n');
  const heard: Asked[] = [];
  const options = {
    folder: at('os', 'install'),
    planned: () => [N1],
    configs: at('os'),
    mirror: { folder: at('mirror'), url: 'http://10.77.0.2:8080' },
    tls: { certificate: join(pki, 'workstation/server.crt'), key: join(pki, 'workstation/server.key') },
    address: '127.0.0.1',
    port: 0,
    onRequest: (asked: Asked) => void heard.push(asked),
  };
  const server = await serveInstall(options);
  t.after(() => server.close());
  const curl = async (macs: string, more: string[] = [], ca = join(pki, 'services/ca.crt')) => {
    const { stdout } = await run('curl', [
      ...['--silent', '--show-error', '--proto', '=https', '--cacert', ca, '--data-binary', macs],
      ...['--write-out', '%{http_code}', ...more, `${server.url}/install`],
    ]);
    return { status: Number(stdout.slice(-3)), text: stdout.slice(0, -3) };
  };
  return { armings: new Armings(options.folder, options.planned), curl, server, heard, options, at, pki };
}

test('an armed machine is given its job once; the second request is refused and remembered', async t => {
  const { armings, curl, heard, options } = await workstation(t);
  await armings.arm(N1, soon());
  const first = await curl(`aa:aa:aa:aa:aa:aa\n${N1.mac.toUpperCase()}\n`);
  assert.equal(first.status, 200);
  assert.equal(
    first.text,
    `machine n1\ndisk /dev/ubda\ntime http://10.77.0.2:8080 10.77.0.1\nimage http://10.77.0.2:8080/${IMAGE_PATH}/os.raw.zst\nsha256 ${DIGEST}\nsize 4096\n\n{"the": "host key"}\n`,
  );
  const second = await curl(N1.mac);
  assert.equal(second.status, 409);
  assert.match(
    second.text,
    /^n1 has already received its config\. To install it again: kfs install arm n1\n$/,
  );
  const requests = await new Requests(options.folder).all();
  assert.deepEqual(requests, heard);
  assert.deepEqual(
    requests.map(({ from, machine, outcome }) => [from, machine, outcome]),
    [
      ['127.0.0.1', 'n1', 'handed out'],
      ['127.0.0.1', 'n1', second.text.trim()],
    ],
  );
});

test('of many requests at the same moment one is answered', async t => {
  const { armings, curl } = await workstation(t);
  await armings.arm(N1, soon());
  const answers = await Promise.all(Array.from({ length: 8 }, () => curl(N1.mac)));
  const statuses = answers.map(({ status }) => status).sort();
  assert.deepEqual(statuses, [200, ...Array.from({ length: 7 }, () => 409)]);
});

test('who is not armed, not any more, or somewhere else gets nothing', async t => {
  const { armings, curl, options } = await workstation(t);
  const refused = async (pattern: RegExp) => {
    const { status, text } = await curl(N1.mac);
    assert.equal(status, 403);
    assert.match(text, pattern);
    assert.doesNotMatch(text, /host key/);
  };
  await refused(/^no machine with the card 52:54:00:77:00:11 is armed$/m);
  await armings.arm(N1, new Date(Date.now() - 1000));
  await refused(/^n1 was armed only until .*\. Arm it again: kfs install arm n1$/m);
  options.planned = () => [{ ...N1, address: '10.77.0.11' }];
  await armings.arm({ ...N1, address: '10.77.0.11' }, soon());
  await refused(/^n1 must have the address 10\.77\.0\.11, not 127\.0\.0\.1\. Correct the static lease\.$/m);
  await armings.arm(N1, soon());
  await armings.disarm(N1);
  await refused(/no machine/);
  const other = await curl('52:54:00:77:00:12');
  assert.equal(other.status, 403);
});

test('what was armed before the plan was corrected gets nothing, and no answer from the network', async t => {
  const { armings, curl } = await workstation(t);
  for (const wrong of [
    { disk: '/dev/sdz' },
    { erase: !N1.erase },
    { name: 'n4' },
    { address: '127.0.0.2' },
    { own: { address: '127.0.0.2/8', router: '127.0.0.9', dns: [] } },
    { mac: '52:54:00:77:00:99' },
  ]) {
    const { mac } = await armings.arm({ ...N1, ...wrong }, soon(), true);
    const { status, text } = await curl(mac);
    assert.equal(status, 403);
    assert.match(text, /^the plan has changed since n\d was armed\. Arm it again/);
    assert.deepEqual([await armings.expected(), await armings.announced()], [[], []]);
  }
});

test('a machine that gets its own address with its config may ask from any other, and gets the current settings', async t => {
  const { armings, curl, options } = await workstation(t);
  const own = { address: '10.77.0.11/24', router: '10.77.0.1', dns: ['10.77.0.1'] };
  await armings.arm({ ...N1, address: '10.77.0.11', own }, soon());
  options.planned = () => [
    { ...N1, address: '10.77.0.11', time: ['10.77.0.3'], own: { ...own, router: '10.77.0.3' } },
  ];
  const { status, text } = await curl(N1.mac);
  assert.equal(status, 200);
  assert.match(text, /^time 10\.77\.0\.3$/m);
  const [, encoded] = /90-dhcp\.network\.d.*?base64,([\w+/=]+)/.exec(text)!;
  assert.match(
    Buffer.from(encoded!, 'base64').toString(),
    /^Gateway=10\.77\.0\.3$[\s\S]*^Address=10\.77\.0\.11\/24$/m,
  );
});

test('to arm a machine again after its config was handed out is to allow one more request', async t => {
  const { armings, curl } = await workstation(t);
  for (const wanted of [200, 200]) {
    await armings.arm(N1, soon());
    assert.equal((await curl(N1.mac)).status, wanted);
  }
  assert.deepEqual(Object.keys(await armings.of(N1)), ['handed']);
});

test('what is missing on the workstation does not spend the arming', async t => {
  const { armings, curl, at, options } = await workstation(t);
  options.planned = () => [{ ...N1, name: 'n2' }];
  const machine = { ...N1, name: 'n2' };
  await armings.arm(machine, soon());
  const { status, text } = await curl(N1.mac);
  assert.equal(status, 404);
  assert.equal(text, "the workstation can't read n2.ign. Create the image and the config of n2 first.\n");
  writeFileSync(at('os', 'n2.ign'), '{}\n');
  assert.equal((await curl(N1.mac)).status, 200);
});

test('a fault of the workstation is told as its own, and does not spend the arming', async t => {
  const { armings, curl, at } = await workstation(t);
  await armings.arm(N1, soon());
  const record = at('os', 'install', 'requests.jsonl');
  mkdirSync(record);
  const { status, text } = await curl(N1.mac);
  assert.equal(status, 500);
  assert.match(text, /^the workstation has a problem/);
  assert.deepEqual(Object.keys(await armings.of(N1)), ['armed']);
  rmdirSync(record);
  assert.equal((await curl(N1.mac)).status, 200);
});

test('a client that trusts another CA, or speaks plain HTTP, gets no answer', async t => {
  const { armings, curl, server, pki } = await workstation(t);
  await armings.arm(N1, soon());
  await assert.rejects(curl(N1.mac, [], join(pki, 'etcd/ca.crt')), /certificate/i);
  const plain = run('curl', ['-sS', '--data', N1.mac, server.url.replace('https', 'http')]);
  await assert.rejects(plain, /Empty reply|reset/i);
  assert.ok((await armings.of(N1)).armed, 'and it is still armed');
});

test('nothing else can be asked, and a GET spends nothing', async t => {
  const { armings, curl } = await workstation(t);
  await armings.arm(N1, soon());
  const get = await curl('', ['--request', 'GET']);
  assert.equal(get.status, 405);
  assert.equal((await curl(N1.mac, ['--request-target', '/../n1.ign'])).status, 404);
  assert.ok((await armings.of(N1)).armed);
});

test('a workstation without a certificate says which step makes it', async t => {
  const { options } = await workstation(t);
  const tls = { ...options.tls, key: '/nowhere/server.key' };
  await assert.rejects(async () => serveInstall({ ...options, tls }), {
    code: 'pki-refused',
    next: 'kfs pki init services',
  });
});

test('what is kept about armings is for its owner only', async t => {
  const { armings, at } = await workstation(t);
  await armings.arm(N1, soon());
  assert.equal(statSync(at('os', 'install', 'armed')).mode & 0o777, 0o700);
});

test("a request doesn't spend an arming that has replaced its own, and disarming covers a former card", async t => {
  const { armings } = await workstation(t);
  const former = await armings.arm(N1, new Date(Date.now() + 1000));
  await armings.arm(N1, soon());
  assert.equal(await armings.take(former), false);
  await armings.disarm({ ...N1, mac: '52:54:00:77:00:99' });
  assert.deepEqual(await armings.of(N1), {});
});
