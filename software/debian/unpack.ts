/** Unpacks Debian packages without dpkg. No script of a package runs. */
import { mkdir, readFile, symlink } from 'node:fs/promises';
import { basename, dirname, isAbsolute, join, relative, resolve } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { KfsError } from '../../base/errors.ts';

const DOCUMENTS = /^\.\/usr\/share\/(doc|info|locale|man)\//;

export async function unxz(bytes: Buffer): Promise<ReadableStream<Uint8Array>> {
  const { XzReadableStream } = (await import('xz-decompress')).default;
  return new XzReadableStream(new Blob([bytes as Uint8Array<ArrayBuffer>]).stream());
}

/** A package is an ar(5) archive: 8 bytes, then members of even length, each behind a header of 60 bytes. */
export function arMembers(archive: Buffer): Map<string, Buffer> {
  const members = new Map<string, Buffer>();
  for (let at = 8; at + 60 <= archive.length; ) {
    const header = archive.toString('latin1', at, at + 60);
    const size = Number(header.slice(48, 58).match(/^\d+/)?.[0]);
    members.set(header.slice(0, 16).replace(/\/? *$/, ''), archive.subarray(at + 60, at + 60 + size));
    at += 60 + size + (size % 2);
  }
  return members;
}

/** Links are made last and made relative, so that none leads out of `root`, with or without a chroot. */
export async function unpackPackages(
  files: string[],
  root: string,
  each: (file: string) => void,
): Promise<void> {
  const { extractSync } = await import('tar');
  const links = new Map<string, string>();
  await mkdir(root, { recursive: true });
  for (const file of files) {
    each(file);
    extractSync({
      input: await dataOf(file),
      cwd: root,
      strict: true,
      preserveOwner: false,
      chmod: true,
      processUmask: 0o022,
      filter(path, entry) {
        if (DOCUMENTS.test(path)) return false;
        entry.mode = (entry.mode ?? 0o644) & 0o755; // nothing setuid
        if (entry.type === 'SymbolicLink') links.set(resolve('/', path), entry.linkpath!);
        return entry.type !== 'SymbolicLink';
      },
    });
  }
  for (const [path, target] of links)
    await symlink(isAbsolute(target) ? relative(dirname(path), target) || '.' : target, join(root, path));
}

async function dataOf(file: string): Promise<Buffer> {
  const [name, bytes] =
    [...arMembers(await readFile(file))].find(([name]) => name.startsWith('data.tar')) ?? [];
  if (!name || !bytes) throw new KfsError('software-invalid', `${basename(file)} isn't a Debian package`);
  return name.endsWith('.xz') ? buffer(await unxz(bytes)) : bytes;
}
