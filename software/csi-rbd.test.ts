/** The driver's Go tests, with the pinned Go in the builder. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { ensureBuilder } from './builder/builder.ts';
import { runWithGo } from './go-run.ts';

const inDriver = async (script: string) =>
  runWithGo(await ensureBuilder(), ['sh', '-ec', script], {
    binds: [{ from: join(import.meta.dirname, 'csi-rbd'), to: '/src' }],
    cwd: '/src',
    what: script,
  });

test('the driver is formatted, and go vet finds nothing', async () => {
  assert.equal(await inDriver('"$(go env GOROOT)/bin/gofmt" -l .; go vet -trimpath ./...'), '');
});

test("the driver's tests pass", async () => {
  const output = await inDriver('go test -trimpath -count=1 ./...');
  for (const name of ['driver', 'release', 'volume'])
    assert.match(output, new RegExp(`^ok\\s+\\S+/${name}\\s`, 'm'));
});
