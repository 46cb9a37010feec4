import assert from 'node:assert/strict';
import { test } from 'node:test';
import { outlineFromYaml } from './outline.ts';
import { repositoryOf } from './repository.ts';

test('one address gives the clone command and the editor of its host', () => {
  assert.deepEqual(repositoryOf('https://example.org/ada/book.git'), {
    clone: 'git clone https://example.org/ada/book.git',
    folder: 'book',
    edit: 'https://example.org/ada/book/edit/main/',
  });
  assert.deepEqual(repositoryOf('https://gitlab.example.org/a/b/k8s.book/#next'), {
    clone: 'git clone --branch next https://gitlab.example.org/a/b/k8s.book.git',
    folder: 'k8s.book',
    edit: 'https://gitlab.example.org/a/b/k8s.book/-/edit/next/',
  });
});

test('an address that readers can’t use, or that has a password, is a mistake at its line', () => {
  for (const address of [
    'git@example.org:a/b.git',
    'https://a:secret@example.org/a/b',
    'https://example.org/a b',
    'https://github.com/ada/book/tree/next',
    'https://github.com/ada/book/issues',
    'https://github.com/ada/book#readme',
    'https://github.com/ada',
    'https://gitlab.example.org/a/b/book/-/tree/next',
    'https://git.example.org/ada/book/src/branch/next',
  ]) {
    const { findings } = outlineFromYaml(`title: T\nrepository: ${address}\n`, 'book.yaml', []);
    assert.partialDeepStrictEqual(findings, [{ place: { file: 'book.yaml', line: 2 } }], address);
  }
});

test("a forge's usual addresses aren't taken for pages", () => {
  for (const path of ['ada/book', 'ada/book/', 'ada/book.git#fix/tree/x', 'ada/tree', 'ada/book/#next'])
    assert.ok(repositoryOf(`https://github.com/${path}`), path);
});
