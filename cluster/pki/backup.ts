/** Writes the encrypted backup of the PKI directory, the SSH keys, and the plan. */
import { hash, X509Certificate } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { withLock } from '../../base/lock.ts';
import { flush } from '../../base/replace-file.ts';
import type { StatePaths } from '../../runner/state.ts';
import { parsePlan } from '../plan/load.ts';
import {
  type Ask,
  decrypt,
  headerOf,
  KEY_CHECKSUM,
  keyChecksumOf,
  ROOT_CHECKSUM,
  readCandidate,
} from './backup-file.ts';
import { type BackupKey, backupKey, backupKeyFile } from './backup-key.ts';
import { isDamagedKey } from './damage.ts';
import { brokenLink, filesBehindLinks, has, locate, readIf, replace, unusable } from './files.ts';
import { run } from './programs.ts';

export interface BackupOptions {
  /** The reader has supplied a passphrase, so it must open the backup. */
  hasPassphrase?: boolean;
  /** Receives what the reader should know about this backup. */
  note?(line: string): void;
}

const ROOT_KEY = 'pki/root/ca.key';
const BESIDE_PKI = ['ssh/id_ed25519', 'ssh/id_ed25519.pub', 'ssh/known_hosts', 'cluster.yaml'];
const WITH_ROOT = 'with the key of the root';
const HOW_TO_OPEN = 'To open it: openssl cms -decrypt -inform PEM -in FILE -inkey FILE -out all.tar';

/** Returns the file's first line. */
export async function backup(
  paths: StatePaths,
  file: string,
  ask: Ask,
  options: BackupOptions = {},
): Promise<string> {
  try {
    assertWorthSaving(paths);
    return await withLock(join(paths.root, 'backup.lock'), async () => {
      const target = targetOf(paths, file);
      assertReplaceable(paths, target);
      const key = await backupKey(paths.pki, ask, options.hasPassphrase ?? false);
      const title = await write(paths, target, key);
      for (const line of notesOn(paths, key)) options.note?.(line);
      return title;
    });
  } catch (error) {
    throw unusable(file, error);
  }
}

/** The names of the files to save. The root's key may be a link to a disk that is offline. */
function namesToSave(paths: StatePaths): string[] {
  const names = [...filesBehindLinks(paths.root, 'pki'), ...BESIDE_PKI];
  const broken = ['ssh', ...names]
    .filter(name => name !== ROOT_KEY)
    .map(name => locate(paths, name))
    .find(path => has(path) && !existsSync(path));
  if (broken) throw brokenLink(broken);
  return names.filter(name => statSync(locate(paths, name), { throwIfNoEntry: false })?.isFile());
}

function assertWorthSaving(paths: StatePaths): void {
  const names = namesToSave(paths);
  if (!names.includes('pki/root/ca.crt'))
    throw new KfsError('pki-refused', `${paths.pki} contains nothing to save`, {
      next: 'create the keys and certificates with `kfs pki init`',
    });
  const damaged = names.find(name => isDamagedKey(name, readFileSync(locate(paths, name))));
  if (damaged)
    throw new KfsError('pki-refused', `${locate(paths, damaged)} is damaged, so no backup was written`, {
      next: 'move the file away, and restore it from an earlier backup with `kfs pki restore BACKUP --only PATH`',
    });
}

/** Resolves the links in the part of a path that exists. */
function realPathOf(path: string): string {
  if (existsSync(path)) return realpathSync(path);
  if (has(path)) throw brokenLink(path);
  return join(realPathOf(dirname(path)), basename(path));
}

function targetOf({ pki }: StatePaths, file: string): string {
  const target = realPathOf(resolve(file));
  if (file.endsWith('/') || statSync(target, { throwIfNoEntry: false })?.isDirectory())
    throw new KfsError('pki-refused', `${resolve(file)} is a directory`, {
      next: `name a file, such as ${join(file, 'backup.pem')}`,
    });
  if (target.startsWith(`${realpathSync(pki)}/`))
    throw new KfsError('pki-refused', `${file} would be inside the directory that it saves`, {
      next: `name a file outside of ${pki}`,
    });
  return target;
}

/** A backup replaces only an empty file, or an earlier backup of the same keys. */
function assertReplaceable(paths: StatePaths, file: string): void {
  const old = existsSync(file) ? readCandidate(file) : '';
  if (old === '') return;
  const refusal = (why: string) =>
    new KfsError('pki-refused', `${file} ${why}`, {
      next: 'keep both: move that file away, or use another name for the new backup',
    });
  const oldKey = old && keyChecksumOf(old);
  if (!oldKey) throw refusal("exists already, and isn't a complete backup");
  const root = rootChecksum(paths);
  if (
    oldKey !== keyChecksumOf(readIf(backupKeyFile(paths.pki)) ?? '') ||
    (headerOf(old, ROOT_CHECKSUM) ?? root) !== root
  )
    throw refusal('is a backup of other keys, or has another passphrase');
  if (old.includes(WITH_ROOT) && !existsSync(locate(paths, ROOT_KEY)))
    throw refusal("contains the root's key, and the new backup wouldn't");
}

function rootChecksum({ pki }: StatePaths): string {
  const { publicKey } = new X509Certificate(readFileSync(join(pki, 'root', 'ca.crt')));
  return hash('sha256', publicKey.export({ type: 'spki', format: 'der' }));
}

/** The new file replaces the former one only after it has been read back. */
async function write(paths: StatePaths, file: string, key: BackupKey): Promise<string> {
  const names = namesToSave(paths);
  const archive = await archiveOf(paths, names);
  const encrypt = ['cms', '-encrypt', '-binary', '-aes-256-gcm', '-outform', 'PEM', '-recip', key.recipient];
  const oaep = ['-keyopt', 'rsa_padding_mode:oaep', '-keyopt', 'rsa_oaep_md:sha256'];
  const sealed = await run('openssl', [...encrypt, ...oaep], { input: archive });
  const root = names.includes(ROOT_KEY) ? WITH_ROOT : 'without the key of the root';
  const title = `Roots of trust, saved ${new Date().toISOString()}, ${archive.length} bytes, ${root}`;
  const text = [
    title,
    `${ROOT_CHECKSUM}: ${rootChecksum(paths)}`,
    `${KEY_CHECKSUM}: ${keyChecksumOf(key.encrypted)}`,
    HOW_TO_OPEN,
    `${key.encrypted}${sealed}`,
  ].join('\n');
  const draft = `${file}.unverified-${process.pid}`;
  try {
    replace(draft, text);
    const opens = key.passphrase === undefined || (await decrypt(draft, key.passphrase))?.equals(archive);
    if (!opens || readIf(draft) !== text)
      throw new KfsError('pki-refused', `the new backup can't be read back, so ${file} wasn't written`, {
        next: `try another disk; if that fails too, delete ${key.recipient}, which kfs then creates again`,
      });
    renameSync(draft, file);
    flush(dirname(file));
  } finally {
    if (existsSync(draft)) rmSync(draft);
  }
  return title;
}

/** tar reads the files through a tree of links, so each gets its usual name, and no secret is copied to the disk. */
async function archiveOf(paths: StatePaths, names: string[]): Promise<Buffer> {
  using tree = mkdtempDisposableSync(join(tmpdir(), 'kfs-backup-'));
  for (const name of names) {
    mkdirSync(dirname(join(tree.path, name)), { recursive: true, mode: 0o700 });
    symlinkSync(locate(paths, name), join(tree.path, name));
  }
  const top = new Set(names.map(name => name.split('/')[0]!));
  const follow = ['--dereference', '--hard-dereference'];
  return await run('tar', ['--create', '--file=-', ...follow, '--directory', tree.path, ...top]);
}

function* notesOn(paths: StatePaths, { passphrase }: BackupKey): Iterable<string> {
  if (passphrase === undefined) yield 'To open it, you need the passphrase of your first backup.';
  const text = readIf(paths.plan);
  if (text === undefined) yield `It contains no plan, because there is none at ${paths.plan}.`;
  const ownKey = text && parsePlan(text, paths.plan).plan?.ssh.key;
  if (ownKey && ownKey !== paths.sshKey)
    yield `It doesn't contain your own SSH key, ${ownKey}. Keep a copy of that, too.`;
}
