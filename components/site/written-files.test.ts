import assert from 'node:assert/strict';
import { test } from 'node:test';
import { compileBook } from '../../runner/book/compile.ts';
import { bookFolder, step } from '../../runner/book/testing/books.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type Directory, writtenFiles } from './written-files.ts';

const write = (path: string): string => `install -D -m 0644 /dev/stdin ${path} <<EOF\nx\nEOF`;
const brief = (directories: Directory[]) =>
  directories.flatMap(({ path, files }) =>
    files.map(({ name, steps }) => `${path} ${name}: ${steps.map(({ step }) => step)}`),
  );

test('a file is listed in its directory with every step that writes it, machines and workstation apart', async t => {
  const book = bookFolder(t, {
    'content/docs/1/1-one.mdx': `---\ntitle: One\n---\n${[
      step('second', write('/etc/b')),
      step('first', write('/etc/systemd/system/a.service.d/a.conf')),
      step('again', write('/etc/b')),
      step('passing', write('/run/c')),
      step('sent', 'ssh n1 sudo install -D -m 0640 /dev/stdin /etc/kfs/sums < sums', 'on="workstation"'),
      step('here', write('$KFS_STATE/own'), 'on="workstation"'),
    ].join('\n')}`,
  });
  const { machine, workstation } = writtenFiles(await compileBook(book));
  assert.deepEqual(brief(machine), [
    '/etc b: second,again',
    '/etc/kfs sums: sent',
    '/etc/systemd/system a.service.d/a.conf: first',
  ]);
  assert.deepEqual(workstation, [
    {
      path: '$KFS_STATE',
      files: [{ name: 'own', steps: [{ step: 'here', href: '1/one/#step-here', chapter: 'One' }] }],
    },
  ]);
});

test('of this book, units, binaries, and keys are among them', async () => {
  const rows = brief(writtenFiles(await compileBook(CHECKOUT)).machine);
  for (const row of [
    '/etc/systemd/system etcd.service: etcd-unit',
    '/usr/local/bin etcd: etcd-programs',
    '/etc/etcd/pki peer.key: etcd-keys',
  ])
    assert.ok(rows.includes(row), row);
  assert.deepEqual(
    rows.filter(row => /\$(?!KFS_)/.test(row)),
    [],
  );
});
