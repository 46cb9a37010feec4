/** The real dnsmasq on a network of its own, asked as a PC's firmware asks. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { promisify } from 'node:util';
import { borrowTools } from '../../../software/builder/tools.ts';
import { noWire, onWire } from './testing/wire.ts';

const run = promisify(execFile);

interface Scene {
  before: string[];
  kernelBefore: string;
  armed: string[];
  other: string[];
  files: Record<'shim' | 'mokManager' | 'grub' | 'first' | 'start' | 'kernel' | 'outside', string>;
  afterwards: string[];
  welcome: string[];
  kernelOfWelcome: string;
  said: string[];
  restarted: string[];
  users: string[];
}

describe('a machine that starts from the network', { skip: noWire, timeout: 300_000 }, () => {
  // Only its owner may enter it, and a comma and a hash mean something in dnsmasq's configuration.
  const folder = mkdtempSync(join(tmpdir(), 'kfs-pxe, "#1" '));
  let scene: Scene;

  before(async () => {
    await borrowTools(['dnsmasq']);
    const program = join(import.meta.dirname, 'testing', 'scene.ts');
    const { stdout } = await run(...onWire(process.execPath, program, folder), {
      env: { ...process.env, TMPDIR: folder },
    });
    scene = JSON.parse(stdout) as Scene;
  });
  after(() => rmSync(folder, { recursive: true, force: true }));

  test('is told nothing before it is armed, nor after its config was handed out', () => {
    assert.deepEqual([scene.before, scene.afterwards], [[''], ['']]);
    assert.match(scene.kernelBefore, /^failed/);
    assert.match(scene.said[0]!, /^n1 asked how to start.* no answer.*kfs install arm n1/);
  });

  test('is told what its firmware can start while it is armed; others are told nothing', () => {
    assert.deepEqual(scene.armed, [
      ...['10.77.0.2 shimx64.efi', '10.77.0.2 shimx64.efi', '10.77.0.2 undionly.kpxe'],
      ...['10.77.0.2 http://10.77.0.2:8081/first.ipxe', '10.77.0.2 http://10.77.0.2:8081/first.ipxe'],
    ]);
    assert.deepEqual(scene.other, ['']);
  });

  test('is told how to start without being known while unknown machines are welcome', () => {
    assert.deepEqual(scene.welcome, ['10.77.0.2 shimx64.efi']);
    assert.equal(scene.kernelOfWelcome, 'this is vmlinuz');
  });

  test('finds its boot loader, the script for it, and the installer', () => {
    const { shim, grub, first, start, kernel, outside } = scene.files;
    assert.equal(shim, 'this is shimx64.efi');
    assert.equal(scene.files.mokManager, 'this is mmx64.efi');
    assert.match(
      grub,
      /^source \(http,10\.77\.0\.2:8081\)\/expected\/\$net_default_mac\/grub\.cfg\nexit 1$/m,
    );
    assert.match(first, /^#!ipxe\n[\s\S]*\/start\.ipxe \|\| exit 1\n$/);
    assert.match(
      start,
      /^kernel http:\/\/10\.77\.0\.2:8081\/expected\/52:54:00:77:00:11\/vmlinuz .*a=b \|\| exit 1$/m,
    );
    assert.equal(kernel, 'this is vmlinuz');
    assert.match(outside, /^failed/);
  });

  test("is answered by servers that can't read the keys", () => {
    assert.deepEqual(scene.users, ['nobody', 'nobody']);
  });

  test('is answered by a server that can be started again before it has begun', () => {
    assert.deepEqual(scene.restarted, ['runs', 'ended with status 0']);
  });
});
