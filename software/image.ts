/**
 * Container images from static files with crane: no daemon, the same digest each time. crane edits images in a
 * registry, so the registry that we build ourselves runs on the loopback while an image is made.
 */
import { chmod, mkdir, mkdtemp, mkdtempDisposable, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { readJson } from '../base/json-file.ts';
import { replaceFile } from '../base/replace-file.ts';
import { run } from './builder/process.ts';
import type { Image } from './image-list.ts';
import { freePort } from './listen.ts';
import { filesBelow } from './place.ts';

export interface ImageTools {
  /** Paths of the programs. */
  crane: string;
  registry: string;
  signal?: AbortSignal;
}

/** A registry on the loopback, for as long as `use` runs. */
export async function withRegistry<T>(tools: ImageTools, use: (address: string) => Promise<T>): Promise<T> {
  const folder = await mkdtemp(join(tmpdir(), 'kfs-registry-'));
  const address = `127.0.0.1:${await freePort()}`;
  const config = join(folder, 'config.yml');
  const storage = join(folder, 'storage');
  await writeFile(
    config,
    `version: 0.1\nlog: { level: error }\nstorage: { filesystem: { rootdirectory: ${storage} } }\nhttp: { addr: "${address}" }\n`,
  );
  const child = execa(tools.registry, ['serve', config], {
    stdio: 'ignore',
    extendEnv: false,
    reject: false,
  });
  try {
    await answering(address, child.nodeChildProcess);
    return await use(address);
  } finally {
    child.kill('SIGTERM');
    await rm(folder, { recursive: true, force: true });
  }
}

/** Makes one image of `sources` (path in the image → file) and writes it as an OCI layout to `layout`. */
export async function makeImage(
  image: Image,
  sources: Record<string, string>,
  address: string,
  layout: string,
  tools: ImageTools,
): Promise<void> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'kfs-image-'));
  const reference = `${address}/${image.name}:${image.version}`;
  const { '/': root, ...files } = sources;
  const layer = await makeLayer(folder.path, files, image.names, tools.signal);
  const crane = (...args: string[]) =>
    run([tools.crane, ...args], { what: `making image ${image.name}`, signal: tools.signal });
  await crane(
    'append',
    '--oci-empty-base',
    '--platform=linux/amd64',
    ...(root ? ['--new_layer', root] : []),
    '--new_layer',
    layer,
    '--new_tag',
    reference,
  );
  const settings = [
    `--entrypoint=${image.entrypoint.join(',')}`,
    ...(image.command ? [`--cmd=${image.command.join(',')}`] : []),
    `--user=${image.user}`,
    '--set-platform=linux/amd64',
  ];
  await crane('mutate', reference, ...settings, '--tag', reference);
  await mkdir(dirname(layout), { recursive: true });
  await crane('pull', '--format=oci', '--platform=linux/amd64', reference, layout);
  await nameInLayout(layout, image.version);
  for (const file of await filesBelow(layout)) await chmod(join(layout, file), 0o644);
}

/** Gives the one image of a layout its tag, so that those who import the layout need not ask which it is. */
async function nameInLayout(layout: string, tag: string): Promise<void> {
  const file = join(layout, 'index.json');
  // The file's digest is pinned. A record keeps the order of the fields, which z.object would change.
  const fields = z.record(z.string(), z.unknown());
  const index = readJson(file, fields, 'kfs software verify crane');
  const annotations = { 'org.opencontainers.image.ref.name': tag };
  const manifests = z
    .array(fields)
    .parse(index?.manifests)
    .map(manifest => ({ ...manifest, annotations }));
  replaceFile(file, `${JSON.stringify({ ...index, manifests })}\n`);
}

/** A tar with nothing of this host in it: sorted, owned by root, dated 1970. */
async function makeLayer(
  folder: string,
  sources: Record<string, string>,
  names: Image['names'],
  signal?: AbortSignal,
): Promise<string> {
  const root = join(folder, 'root');
  await mkdir(root);
  for (const [path, source] of Object.entries(sources)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await run(['install', '-m', '0755', source, join(root, path)], { signal });
  }
  for (const [path, others] of Object.entries(names))
    for (const other of others) await symlink(basename(path), join(root, dirname(path), other));
  const layer = join(folder, 'layer.tar');
  const plain = [
    '--sort=name',
    '--mtime=@0',
    '--owner=0',
    '--group=0',
    '--numeric-owner',
    '--format=gnu',
    '--mode=u=rwX,go=rX',
  ];
  await run(['tar', '--create', `--file=${layer}`, `--directory=${root}`, ...plain, '.'], { signal });
  return layer;
}

async function answering(address: string, child: { exitCode: number | null }): Promise<void> {
  for (let tries = 0; tries < 100; tries++) {
    if (child.exitCode !== null) break;
    const answer = await fetch(`http://${address}/v2/`).catch(() => null);
    if (answer?.ok) return;
    await sleep(100);
  }
  throw new KfsError('software-invalid', "the registry that builds the images doesn't start", {
    next: 'kfs software verify registry',
  });
}
