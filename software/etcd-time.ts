/** How long etcd takes to build: the unit in which the book counts time, as others count in builds of their compiler. */
import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { KfsError } from '../base/errors.ts';
import { buildComponent } from './build.ts';
import { ensureBuilder } from './builder/builder.ts';
import { loadComponents } from './component.ts';

/** Milliseconds, with a Go build cache of its own that is empty at first. Builder and modules are made ready before. */
export async function etcdBuildTime(): Promise<number> {
  const etcd = loadComponents().find(({ name }) => name === 'etcd');
  if (!etcd)
    throw new KfsError('software-invalid', 'there is no component etcd', {
      next: 'check the directory software/',
    });
  const builder = await ensureBuilder();
  await buildComponent(etcd, { builder: async () => builder });
  await using folder = await mkdtempDisposable(join(tmpdir(), 'kfs-etcd-time-'));
  const begun = performance.now();
  await buildComponent(etcd, {
    builder: async () => builder,
    folder: join(folder.path, 'out'),
    goCache: join(folder.path, 'go-build'),
  });
  return Math.round(performance.now() - begun);
}
