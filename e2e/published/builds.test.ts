/**
 * The commands of the workflow for builds, with the real gh against a stand-in for GitHub. Then a clone of the
 * last commit, whose origin is there, fetches them. The builds are those that the suite `lab-build` has left in the cache.
 */
import assert from 'node:assert/strict';
import { copyFileSync, existsSync, globSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import { cacheFolder } from '../../software/builder/cache.ts';
import { startForge } from '../../software/published/testing/forge.ts';
import { testFolder } from '../../software/testing/folder.ts';
import { commandsOf } from './workflows.ts';

/** The kernel has empty files, and no pinned digests. */
const BUILDS = ['crane', 'kernel'];

test('a push publishes the builds, and a fresh clone fetches them with no setting', async t => {
  const ownCache = join(cacheFolder(), '..');
  const folder = testFolder(t);
  const forge = await startForge(folder);
  t.after(forge.close);
  const [runner, reader] = [join(folder, 'runner'), join(folder, 'reader')];
  for (const clone of [runner, reader]) {
    await execa('git', ['clone', '--quiet', CHECKOUT, clone]);
    await execa('git', ['-C', clone, 'remote', 'set-url', 'origin', `${forge.repository}.git`]);
    // With another lock file, kfs would install its packages again, into this checkout's folder.
    copyFileSync(join(CHECKOUT, 'package-lock.json'), join(clone, 'package-lock.json'));
    symlinkSync(join(CHECKOUT, 'node_modules'), join(clone, 'node_modules'));
  }
  const job = (name: string, env: Record<string, string>) =>
    execa('bash', ['-ec', commandsOf('builds', name).join('\n')], { cwd: runner, env });
  const upload = () => job('upload', forge.ghEnvironment);
  async function missing(): Promise<string[]> {
    const GITHUB_OUTPUT = join(folder, 'output');
    await job('missing', { ...forge.ghEnvironment, GITHUB_OUTPUT });
    const names: string[] = JSON.parse(readFileSync(GITHUB_OUTPUT, 'utf8').split('builds=').at(-1)!);
    return names.filter(name => [...BUILDS, 'etcd'].includes(name));
  }

  await t.test("at first, all builds are missing, but a failure of GitHub isn't taken for that", async () => {
    assert.deepEqual(await missing(), ['crane', 'etcd', 'kernel']);
    forge.faults.status = 503;
    await assert.rejects(missing(), { stderr: /503/ });
    forge.faults.status = undefined;
  });

  await t.test(
    'an upload that breaks off leaves its build missing, and the next one completes it',
    async () => {
      for (const BUILD of BUILDS) await job('build', { BUILD, XDG_CACHE_HOME: ownCache });
      forge.faults.breaks = /-linux$/;
      await assert.rejects(upload());
      assert.deepEqual(await missing(), ['etcd', 'kernel']);
      forge.faults.breaks = undefined;
      await upload();
      assert.deepEqual(await missing(), ['etcd']);
    },
  );

  await t.test('another run replaces nothing', async () => {
    const before = structuredClone(forge.releases);
    await upload();
    assert.deepEqual(forge.releases, before);
  });

  await t.test('the reader compiles nothing', async () => {
    // If the reader began to build, the builder would fail at once.
    const env = {
      KFS_RELEASES: undefined,
      KFS_DEBIAN_MIRROR: `${forge.repository}/none ${forge.repository}/none`,
    };
    await execa('./kfs', ['software', 'build', 'crane', '--no-mirror'], { cwd: reader, env });
    const kernel = "await (await import('./lab/uml/kernel.ts')).ensureKernel()";
    await execa(process.execPath, ['--input-type=module', '--eval', kernel], { cwd: reader, env });
    const found = (pattern: string) => globSync(cacheFolder(pattern))[0]!;
    assert.match((await execa(found('uml/*/linux'), ['--version'])).stdout, /^\d+\.\d+/);
    await execa(found('software/crane/*/crane'), ['version']);
    assert.equal(readFileSync(found('uml/*/modules/modules.dep'), 'utf8'), '');
    assert.ok(!existsSync(cacheFolder('builder')));
  });
});
