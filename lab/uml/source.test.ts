import assert from 'node:assert/strict';
import { hash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { parseIndex } from '../../software/debian/package-index.ts';
import { fileServer } from '../../software/testing/file-server.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { fetchSource, kernelSources, pinnedKernels } from './source.ts';

test('whatever backports has deleted, a tested source comes first', () => {
  const pins = pinnedKernels('');
  const entry = (series: string, file: string, digest = file) =>
    `Package: linux-source-${series}\nFilename: ${file}\nSHA256: ${digest}\n`;
  const order = (...entries: string[]) =>
    kernelSources('', parseIndex(entries.join('\n')), pins).map(({ url }) => url.split('/').at(-1));
  const [first, second] = pins.map(({ series, sha256 }) => entry(series, series, sha256));
  const permanent = pins.map(({ sha1 }) => sha1);
  assert.deepEqual(order(first!, second!), ['7.2', '7.3', ...permanent]);
  assert.deepEqual(order(second!, entry('7.3', 'newer')), ['7.3', ...permanent, 'newer']);
  assert.deepEqual(order(entry('7.9', 'unknown')), permanent);
  assert.throws(() => pinnedKernels('6.1'), { next: /7\.2 or 7\.3/ });
});

test('the next server is asked for a file that is gone, and other bytes are refused', async t => {
  const folder = testFolder(t);
  const { url } = await fileServer(t, folder);
  for (const name of ['right', 'wrong']) writeFileSync(join(folder, name), name);
  const file = join(folder, 'source.deb');
  const from = (...names: string[]) =>
    fetchSource(
      names.map(name => ({ version: name, url: `${url}/${name}`, sha256: hash('sha256', 'right') })),
      file,
      () => {},
      {},
    );
  await assert.rejects(from('gone'), /couldn't be fetched from any server.*\n.*gone.*404/);
  await assert.rejects(from('wrong'), /has the digest/);
  assert.equal((await from('gone', 'right')).version, 'right');
  assert.equal(readFileSync(file, 'utf8'), 'right');
});
