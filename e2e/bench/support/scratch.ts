import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const all = mkdtempDisposableSync(join(tmpdir(), 'kfs-bench-'));
process.once('exit', () => all.remove());
for (const signal of ['SIGINT', 'SIGTERM']) process.once(signal, () => process.exit(130));

/** A directory that goes at the end of its block, or at Ctrl-C. The large inputs take hundreds of megabytes. */
export const scratch = () => mkdtempDisposableSync(join(all.path, 'part-'));
