/** Tests put their files and labs into a temporary folder of their own, so nothing is left of tests that were ended early. */
import { chmodSync, globSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stopKeeper } from '../../lab/launch.ts';
import { labPaths } from '../../lab/paths.ts';

/** The name is short, because sockets are below it. */
export async function inTemporaryFolder<T>(
  work: (environment: Record<string, string>) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-'));
  // Some tests try what another user may do below it.
  chmodSync(folder, 0o711);
  try {
    // Hundreds of processes load the same sources.
    return await work({
      TMPDIR: folder,
      KFS_TEST_FOLDER: folder,
      XDG_RUNTIME_DIR: '',
      NODE_COMPILE_CACHE: join(folder, 'compiled'),
    });
  } finally {
    for (const run of globSync('kfs-lab-*', { cwd: folder }))
      await stopKeeper(labPaths(folder, join(folder, run)));
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
}
