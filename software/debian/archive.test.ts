import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { hash } from 'node:crypto';
import { mkdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { createCleartextMessage, generateKey, sign } from 'openpgp';
import { fileServer } from '../testing/file-server.ts';
import { testFolder } from '../testing/folder.ts';
import { packagesOf, signedText } from './archive.ts';
import { parseIndex, withDependencies } from './package-index.ts';
import { arMembers, unpackPackages } from './unpack.ts';

/** Numbers below a limit, the same for the same seed. */
function seeded(seed: number) {
  let drawn = 0;
  return (limit: number) => hash('sha256', `${seed} ${drawn++}`, 'buffer').readUInt32BE() % limit;
}

/** The key expired a day after it signed. */
async function signed(text: string) {
  const date = new Date('2020-01-01');
  const { privateKey, publicKey } = await generateKey({
    userIDs: { name: 'test' },
    format: 'object',
    date,
    keyExpirationTime: 86_400,
  });
  const message = await sign({
    message: await createCleartextMessage({ text }),
    signingKeys: privateKey,
    date,
  });
  return { message, key: publicKey.armor() };
}

test('only signed text counts, also after the key has expired', async () => {
  const { message, key } = await signed('Codename: trixie');
  assert.equal(await signedText(message, key), 'Codename: trixie');
  assert.equal(await signedText(message.replace('trixie', 'forky'), key), undefined);
  assert.doesNotMatch((await signedText(`Evil: 1\n${message}\nEvil: 2`, key)) ?? '', /Evil/);
});

test("a suite that is gone is empty, and one without Debian's signature is refused", async t => {
  const folder = testFolder(t);
  const mirror = { archive: (await fileServer(t, folder)).url, security: '', options: [] };
  assert.deepEqual(await packagesOf(mirror, 'trixie'), []);
  mkdirSync(join(folder, 'dists/trixie'), { recursive: true });
  for (const text of [(await signed('Codename: trixie')).message, '<html>Please log in</html>']) {
    writeFileSync(join(folder, 'dists/trixie/InRelease'), text);
    await assert.rejects(packagesOf(mirror, 'trixie'), /doesn't have Debian's signature/);
  }
});

test('of any index, exactly the packages that are reached are chosen', () => {
  for (let seed = 0; seed < 100; seed++) {
    const below = seeded(seed);
    const needs = Array.from({ length: 20 }, () => Array.from({ length: below(3) }, () => below(20)));
    const written = (n: number) =>
      [`p${n}`, `p${n}:any`, `p${n} (>= 1:2-3)`, `gone | p${n}`, `virtual${n}`][below(5)];
    const stanzas = needs.map(
      (list, n) =>
        `Package: p${n}\nDescription: d\n Depends: gone\n${['Pre-', ''][below(2)]}Depends: ${list.map(written).join(', ')}\nProvides: virtual${n} (= 1)\n${n === 1 ? 'Essential: yes\n' : ''}`,
    );
    const reached = new Set([0, 1]);
    for (const n of reached) for (const other of needs[n]!) reached.add(other);
    const chosen = withDependencies(parseIndex(stanzas.join('\n')), ['p0']).map(({ name }) => name);
    assert.deepEqual(chosen.sort(), [...reached].map(n => `p${n}`).sort(), `seed ${seed}`);
  }
  assert.throws(() => withDependencies([], ['jq']), /Debian has no package jq/);
});

const ar = (members: [string, Buffer][], end = '') =>
  Buffer.concat([
    Buffer.from('!<arch>\n'),
    ...members.flatMap(([name, bytes]) => [
      Buffer.from(`${(name + end).padEnd(48)}${String(bytes.length).padEnd(10)}\`\n`),
      bytes,
      Buffer.alloc(bytes.length % 2, '\n'),
    ]),
  ]);

test('the members of any archive come back', () => {
  for (let seed = 0; seed < 100; seed++) {
    const below = seeded(seed);
    const members = Array.from({ length: below(5) }, (_, n): [string, Buffer] => [
      `m${n}`,
      Buffer.alloc(below(130), below(256)),
    ]);
    assert.deepEqual([...arMembers(ar(members, ['', '/'][below(2)]))], members, `seed ${seed}`);
  }
});

test('an unpacked package has nothing setuid, and no link that leads to the host', async t => {
  const folder = testFolder(t);
  const [files, deb, root] = [join(folder, 'files'), join(folder, 'a.deb'), join(folder, 'root')];
  mkdirSync(join(files, 'usr/bin'), { recursive: true });
  writeFileSync(join(files, 'usr/bin/env'), 'ours');
  symlinkSync('/usr/bin/env', join(files, 'usr/link'));
  writeFileSync(deb, ar([['data.tar.gz', execFileSync('tar', ['-cz', '--mode=4755', '.'], { cwd: files })]]));
  await unpackPackages([deb], root, () => {});
  assert.equal(readFileSync(join(root, 'usr/link'), 'utf8'), 'ours');
  assert.equal(statSync(join(root, 'usr/link')).mode & 0o7100, 0o100);
});
