/** What `lab`, `software`, `mirror`, and `image` print with `--json`, without a running lab and with an empty cache. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import { proposePlan } from '../../lab/spec.ts';
import { closedLab } from '../../lab/testing/support.ts';
import { testFolder } from '../../software/testing/folder.ts';

const PLAN = proposePlan(1, 'uml', 'lab/ssh_config');
const FILES = {
  'state/cluster.yaml': PLAN,
  'state/lab/machines/n1/disk0.img': 'disk',
  'state/lab/saves/torn/save.json': '{',
  'state/mirror/SHA256SUMS': '',
  'no-list.yaml': PLAN.replace('[/dev/ubdb]', '7'),
  'good.yaml': 'ignition: { version: 3.4.0 }',
  'bad.yaml': 'a: [',
  'image/boot.json': 'null',
};

/** All commands run in one process, because starting it takes most of the time. */
async function answers(t: TestContext, commands: string[]) {
  const cwd = testFolder(t);
  for (const [name, text] of Object.entries(FILES)) replaceFile(join(cwd, name), text);
  closedLab(join(cwd, 'state', 'lab'));
  const input = `import { main } from ${JSON.stringify(import.meta.resolve('../main.ts'))};
    for (const line of ${JSON.stringify(commands)}) {
      await main(['--json', '--state', 'state', ...line.split(' ')]);
      process.stdout.write('\\0');
    }
    process.exitCode = 0;`;
  const env = { XDG_CACHE_HOME: join(cwd, 'cache') };
  const { stdout, stderr } = await execa(process.execPath, ['--input-type=module'], { input, cwd, env });
  assert.doesNotMatch(stderr, /^ +at /m);
  const printed = stdout.split('\0');
  return Object.fromEntries(commands.map((line, index) => [line, JSON.parse(printed[index] || 'null')]));
}

test('commands print their results as JSON', async t => {
  const expected = {
    'lab status': { up: false },
    'lab save one': { saved: 'one' },
    'lab saves': ['one', 'torn'],
    'lab restore one': { restored: 'one' },
    'lab down': { up: false },
    'image status': { built: false },
    'image config good.yaml good.ign': { out: 'good.ign' },
    'software verify': [],
    'software faults': { components: [] },
    'mirror index': { files: 0 },
    'mirror list': [],
  };
  assert.deepEqual(await answers(t, Object.keys(expected)), expected);
});

test('a wrong argument is refused without a stack trace', async t => {
  const expected = {
    'lab up --memory much': 'usage',
    'lab up --image nowhere': 'image-failed',
    'lab up --image image': 'image-failed',
    'lab up --plan no-list.yaml': 'plan-invalid',
    'lab up --plan image': 'refused',
    'lab power n1 up': 'usage',
    'lab stick n1 image': 'usage',
    'lab ssh n1': 'lab-failed',
    'lab save ../one': 'usage',
    'lab restore torn': 'state-broken',
    'image config bad.yaml out.ign': 'image-failed',
    'image config good.yaml image': 'refused',
    'image config good.yaml bad.yaml/out.ign': 'refused',
    'software pin etdc': 'usage',
    'mirror serve --address 127.0.0.1 --port 99999': 'usage',
    'mirror serve --address 127.0.0.1 --port=': 'usage',
  };
  const found = Object.entries(await answers(t, Object.keys(expected)));
  assert.deepEqual(Object.fromEntries(found.map(([line, answer]) => [line, answer?.error?.code])), expected);
});
