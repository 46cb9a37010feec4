import assert from 'node:assert/strict';
import { mkdtempDisposableSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { stickTarget } from './stick-target.ts';

test('a stick replaces only a stick, also behind a link', async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-stick-target-'));
  const [file, link] = [join(folder.path, 'disk.img'), join(folder.path, 'link')];
  assert.equal(await stickTarget(file), file);
  symlinkSync(file, link);
  writeFileSync(file, Buffer.concat([Buffer.alloc(1080), Buffer.from('root', 'utf16le')]));
  await assert.rejects(stickTarget(link), { code: 'refused' });
  writeFileSync(file, Buffer.concat([Buffer.alloc(1080), Buffer.from('KFS-STICK', 'utf16le')]));
  assert.equal(await stickTarget(link), realpathSync(file));
});
