/** A folder for a test that is gone afterwards, with a cache of its own in it. */
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { tempFolder } from '../../base/testing/temp-folder.ts';

/**
 * `XDG_CACHE_HOME` points below the folder until the test ends, so that nothing of the user's cache is touched. The empty
 * cache isn't filled from the checkout's forge.
 */
export function testFolder(t: TestContext): string {
  const folder = tempFolder(t);
  const before = process.env.XDG_CACHE_HOME;
  process.env.XDG_CACHE_HOME = join(folder, 'cache');
  process.env.KFS_RELEASES = 'none';
  t.after(() => {
    if (before === undefined) delete process.env.XDG_CACHE_HOME;
    else process.env.XDG_CACHE_HOME = before;
  });
  return folder;
}
