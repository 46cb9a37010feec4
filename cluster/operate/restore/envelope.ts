/** Opens the backups with the passphrase on the reader's paper. The step `backup-envelope` has sealed the machines' one. */
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { openBackup } from '../../pki/backup-file.ts';
import type { BackupSource } from './source.ts';

/** As in `kfs-restic`. A directory may be that of a REST server, so it can have either place. */
function placesOf(repository: string): string[] {
  const [inside, beside] = [`${repository}/envelope`, `${repository}-envelope`];
  if (!repository.startsWith('rest:')) return [inside, beside];
  return [/:\/\/.*\/.*\//.test(repository) ? beside : inside];
}

/** Anyone who can write to the target can add files here. An envelope has 4 KiB. */
const MAX_BYTES = 2 ** 16;

const snapshotsSchema = z.array(
  z.object({ id: z.string(), summary: z.object({ total_bytes_processed: z.number() }).optional() }),
);

/** Undefined if the backups have none. */
export async function findEnvelopes(backups: BackupSource): Promise<BackupSource | undefined> {
  for (const place of placesOf(backups.repository.replace(/\/$/, ''))) {
    const envelopes = backups.with(place);
    if (await envelopes.opens()) return envelopes;
  }
  return undefined;
}

/** Tries each envelope, the newest first, because the reader may have changed either passphrase. */
export async function unseal(
  backups: BackupSource,
  envelopes: BackupSource,
  paper: string,
): Promise<BackupSource> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-envelope-'));
  const snapshots = snapshotsSchema.parse(JSON.parse(await envelopes.ask('snapshots', '--json')));
  for (const { id, summary } of snapshots.toReversed()) {
    if (!summary || summary.total_bytes_processed > MAX_BYTES) continue;
    const file = join(folder.path, id);
    const contents = await envelopes
      .dump(id, '/passphrase.pem', file)
      .then(() => openBackup(file, async () => paper))
      .catch((error: unknown) => {
        if (!(error instanceof KfsError) || error.code === 'interrupted') throw error;
      });
    const passphrase = contents && new TextDecoder().decode(contents).trim();
    const opened = passphrase && backups.with(backups.repository, passphrase);
    if (opened && (await opened.opens())) return opened;
  }
  throw new KfsError('pki-refused', `the passphrase doesn't open the backups at ${backups.repository}`, {
    next: 'compare it with your paper, including capital letters and spaces. It is the one that opens the backup of your keys',
  });
}
