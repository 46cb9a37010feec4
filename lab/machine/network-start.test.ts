import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { serveStartFiles } from '../../cluster/install/pxe/files.ts';
import { startFromNetwork } from './network-start.ts';

const MAC = '52:54:00:00:00:04';
const PORT = 18_081;
const network = {
  ...{ domain: 'kfs.test', subnet: '127.0.0.0/8', router: '127.0.0.9', workstation: '127.0.0.2' },
  ...{ mirrorPort: 8080, hosts: { 'api.kfs.test': '127.0.0.3' } },
};

test('an expected machine gets the installer from whoever serves it, and another one nothing', async t => {
  const folder = tempFolder(t);
  await writeFile(join(folder, 'initrd'), 'the installer');
  const args = 'root=LABEL=root kfs.install=https://127.0.0.3:8443';
  const server = await serveStartFiles({
    ...{ address: '127.0.0.3', port: PORT, folder, args },
    ...{ isExpected: mac => mac === MAC, onRequest: () => {} },
  });
  t.after(() => server.close());
  const startOf = (mac: string) =>
    startFromNetwork(
      { name: 'n4', mac, address: '127.0.0.4', disk: '/dev/ubda', data: [] },
      network,
      folder,
      PORT,
    );

  const boot = await startOf(MAC);
  assert.equal(boot?.args, args);
  assert.equal(await readFile(boot!.initrd!, 'utf8'), 'the installer');
  assert.equal(await startOf('52:54:00:00:00:05'), undefined);
});
