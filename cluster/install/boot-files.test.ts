import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { areMade, makeBootFiles } from './boot-files.ts';
import { cpio } from './cpio.ts';

const folder = tempFolder();
const at = (name: string) => join(folder, name);

test('the initial RAM disk is that of the image with our CA behind it, and what describes the machine', async () => {
  writeFileSync(at('vmlinuz'), 'kernel');
  writeFileSync(at('initrd'), 'image!');
  writeFileSync(at('ca.crt'), 'CA');
  const options = { image: folder, ca: at('ca.crt'), url: 'https://10.77.0.2:8443', out: at('out') };
  await assert.rejects(makeBootFiles({ ...options, out: folder }), /vmlinuz that kfs didn't write/);
  assert.ok(!(await areMade(options)));
  await makeBootFiles(options);
  assert.ok(await areMade(options));
  await makeBootFiles(options);
  const welcome = (file: string) => readFileSync(join(import.meta.dirname, 'welcome', file));
  const added = cpio({
    'etc/kfs/services-ca.crt': Buffer.from('CA'),
    'etc/kfs/describe.sh': welcome('describe.sh'),
    'etc/systemd/system/kfs-install.service.d/describe.conf': welcome('describe.conf'),
  });
  assert.deepEqual(readFileSync(at('out/initrd')), Buffer.concat([Buffer.from('image!\0\0'), added]));
  assert.equal(readFileSync(at('out/vmlinuz'), 'utf8'), 'kernel');
  const { install } = JSON.parse(readFileSync(at('out/boot.json'), 'utf8'));
  assert.match(
    install.args,
    /rd\.systemd\.unit=kfs-install\.target kfs\.install=https:\/\/10\.77\.0\.2:8443$/,
  );
});

test('files for another address, or from another image, are not the same', async () => {
  const options = { image: folder, ca: at('ca.crt'), url: 'https://10.77.0.2:8443', out: at('out') };
  assert.ok(!(await areMade({ ...options, url: 'https://10.77.0.10:8443' })));
  writeFileSync(at('SHA256SUMS'), 'of another image');
  assert.ok(!(await areMade(options)));
});

test('without a CA there is nothing to make', async () => {
  const options = { image: folder, ca: at('none.crt'), url: 'https://x', out: at('other') };
  await assert.rejects(makeBootFiles(options), { code: 'pki-refused', next: 'kfs pki init' });
});
