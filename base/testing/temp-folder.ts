import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, type TestContext } from 'node:test';

/** An empty directory that is deleted after the test, or without `t` after the file's tests. */
export function tempFolder(t?: Pick<TestContext, 'after'>): string {
  const folder = mkdtempSync(join(tmpdir(), 'kfs-test-'));
  (t ?? { after }).after(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}
