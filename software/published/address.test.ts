import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testFolder } from '../testing/folder.ts';
import { publishers } from './address.ts';
import { webAddress } from './remote.ts';
import { testCheckout } from './testing/checkout.ts';

const hostOf = (alias: string) => (alias === 'work' ? 'github.com' : alias);

test('every way to clone from GitHub gives the same address, without credentials', () => {
  const starts = [
    ...[
      'https://github.com/',
      'http://www.GitHub.com/',
      'https://token@github.com/',
      'https://me:p%40ss:@x@github.com/',
    ],
    ...['git@github.com:', 'github.com:/', 'org-12@github.com:', 'work:', 'git@work:'],
    ...['ssh://git@github.com/', 'git+ssh://git@github.com/', 'ssh://git@ssh.github.com:443/'],
  ];
  for (const start of starts)
    for (const name of ['owner/book', 'An-Org/k8s.book_2'])
      for (const end of ['', '/', '.git', '.git/'])
        assert.equal(
          webAddress(start + name + end, hostOf),
          `https://github.com/${name}`,
          start + name + end,
        );
});

test('another forge counts only if it was cloned over the web, and a local path never', () => {
  assert.equal(
    webAddress('https://me:secret@forge.test:3000/o/n.git?token=secret', hostOf),
    'https://forge.test:3000/o/n',
  );
  assert.equal(webAddress('https://github.com@forge.test/o/n', hostOf), 'https://forge.test/o/n');
  for (const remote of [
    ...[
      '',
      '/srv/book',
      '../book',
      'owner/book',
      './a:b/c',
      '/mnt/github.com:o/n',
      'file:///o/n',
      'file://github.com/o/n',
    ],
    ...['git@nas:o/n.git', 'ssh://git@github.com.forge.test/o/n', 'git://forge.test/o/n', 'ext::ssh o/n'],
    ...['https://forge.test/group/subgroup/n.git', 'https://forge.test/n.git'],
  ])
    assert.equal(webAddress(remote, hostOf), undefined, remote);
});

test('whatever a remote contains, its password never reaches the address', () => {
  let seed = 95;
  const pieces = ['@', ':', '/', '//', '.git', 'o/n', '%', '?', '#', ' ', 'forge.test', '[', '\\'];
  const some = () =>
    Array.from({ length: 3 }, () => {
      seed = (seed * 48271) % 2147483647;
      return pieces[seed % (pieces.length + 6)] ?? '';
    }).join('');
  for (let round = 0; round < 5000; round++) {
    const remote = `https://me:${encodeURIComponent(some())}secret@forge.test${some()}/o/n${some()}`;
    assert.match(
      webAddress(remote, hostOf) ?? 'https://forge.test/o/n',
      /^https:\/\/(?!.*(secret|[@?#\s]))/,
      remote,
    );
  }
});

test("a clone asks its origin, then the book's repository, then the upstream of a fork", t => {
  const remotes = { origin: 'https://forge.test/fork/book.git', upstream: 'https://forge.test/other/book' };
  const checkout = testCheckout(testFolder(t), remotes, 'repository: https://forge.test/owner/book#next\n');
  assert.deepEqual(
    publishers({}, checkout).map(({ address, isTrusted }) => [address, isTrusted]),
    [
      ['https://forge.test/fork/book/releases/download/builds-2.3.4', true],
      ['https://forge.test/owner/book/releases/download/builds-2.3.4', true],
      ['https://forge.test/other/book/releases/download/builds-2.3.4', false],
    ],
  );
  assert.deepEqual(publishers({ KFS_RELEASES: 'none' }, checkout), []);
  // An archive that was unpacked inside this clone.
  assert.deepEqual(publishers({}, testCheckout(checkout, {})), []);
});

test("a list that would come over plain HTTP isn't trusted, and one repository is asked once", t => {
  const remotes = { origin: 'http://forge.test/o/n', upstream: 'http://forge.test/o/n.git' };
  const found = publishers({}, testCheckout(testFolder(t), remotes));
  assert.deepEqual(
    found.map(({ isTrusted }) => isTrusted),
    [false],
  );
});

test("the reader's address goes before the book's, and that before the origin", t => {
  const book = '\uFEFFreleases: "https://example.org/a b/"\r\n';
  const checkout = testCheckout(testFolder(t), { origin: 'https://forge.test/o/n' }, book);
  const named = (KFS_RELEASES: string) => publishers({ KFS_RELEASES }, checkout);
  assert.deepEqual(['', ' HTTP://nas:8000 '].map(named), [
    [{ address: 'https://example.org/a%20b', isTrusted: false }],
    [{ address: 'http://nas:8000', isTrusted: false }],
  ]);
  for (const wrong of ['nas:8000', '/srv/book', 'https://me:secret@nas/', 'https://nas/?a'])
    assert.throws(() => named(wrong), { message: "KFS_RELEASES isn't the address of a directory" });
  assert.deepEqual(
    named('https://example.org/a/b/releases/tag/1'),
    named('https://example.org/a/b/releases/download/1'),
  );
});
