import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { KfsError } from '../../base/errors.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { debianMirror, explainSecurityArchive, imageSources } from './mirror.ts';

const MAIN = 'http://host.example/debian/|unstable|Packages|Debian|Debian';
const SECURITY = 'http://host.example/debian-security/|stable-security|Packages|Debian|Debian-Security';

test('the image always has a source of security updates', async t => {
  const bin = tempFolder(t);
  t.mock.property(process, 'env', { ...process.env, PATH: bin });
  const source = async (targets: string[], KFS_DEBIAN_MIRROR = '') => {
    writeFileSync(join(bin, 'apt-get'), `#!/bin/sh\necho '${targets.join('\n')}'\n`, { mode: 0o755 });
    return /^deb (\S+) \w+-security /m.exec(imageSources(await debianMirror({ KFS_DEBIAN_MIRROR })))?.[1];
  };
  const debian = 'http://deb.debian.org/debian-security';
  assert.equal(await source([]), debian);
  assert.equal(await source([MAIN]), debian);
  assert.equal(await source([], 'http://told.example/a'), debian);
  assert.equal(
    await source([MAIN, SECURITY], 'http://told.example/a'),
    'http://host.example/debian-security',
  );
  assert.equal(
    await source([MAIN, SECURITY], 'http://told.example/a http://told.example/b'),
    'http://told.example/b',
  );
});

test("a security archive that can't be reached is named as the cause", () => {
  const mirror = { archive: 'http://a.example/debian', security: 'http://b.example/security', options: [] };
  const failed = (base: string) => () =>
    explainSecurityArchive(mirror)(
      new KfsError('software-invalid', `E: Failed to fetch ${base}/dists/x/InRelease`, { next: 'again' }),
    );
  assert.throws(failed(mirror.security), { next: /KFS_DEBIAN_MIRROR="http:\/\/a.example\/debian http/ });
  assert.throws(failed(mirror.archive), { next: 'again' });
});
