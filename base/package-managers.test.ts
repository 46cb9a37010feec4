import assert from 'node:assert/strict';
import { test } from 'node:test';
import { lineFor, PACKAGE_MANAGERS } from './package-managers.ts';

test('each distribution gets its own command and its own names, once', () => {
  const missing = ['openssh-client', 'util-linux', 'mount', 'uidmap'];
  assert.deepEqual(
    [...PACKAGE_MANAGERS, undefined].map(manager => lineFor(manager, missing)),
    [
      'sudo dnf install -y openssh-clients util-linux shadow-utils',
      'sudo zypper install -y openssh-clients util-linux shadow',
      'sudo pacman -S --needed openssh util-linux shadow',
      'sudo apt-get install -y --no-install-recommends openssh-client util-linux mount uidmap',
      'install what Debian calls openssh-client util-linux mount uidmap',
    ],
  );
});
