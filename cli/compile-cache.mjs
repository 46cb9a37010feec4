// `kfs` loads this before main.ts. It's JavaScript, because a single TypeScript file that isn't cached makes Node load
// its whole type stripper. Where the cache can't be written, Node starts without one.
import { enableCompileCache } from 'node:module';
import { join } from 'node:path';

enableCompileCache(join(import.meta.dirname, '..', 'node_modules', '.cache', 'kfs-compiled'));
