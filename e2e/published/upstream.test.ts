/**
 * The step `software-download`, against a server on the loopback interface that has the projects' layouts. With
 * `KFS_FULL`, it also runs with real binaries and the real `kfs`, through its check.
 */
import assert from 'node:assert/strict';
import {
  appendFileSync,
  copyFileSync,
  existsSync,
  globSync,
  mkdirSync,
  readdirSync,
  readFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { execa } from 'execa';
import sirv from 'sirv';
import { replaceFile } from '../../base/replace-file.ts';
import { VERSIONS } from '../../cluster/plan/versions.ts';
import { compileBook, stepById } from '../../runner/book/compile.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type Component, filesOf, loadComponents } from '../../software/component.ts';
import { buildFolder } from '../../software/inputs.ts';
import { listen } from '../../software/listen.ts';
import { mirrorPath } from '../../software/pinned.ts';
import { filesBelow, place } from '../../software/place.ts';
import { testFolder } from '../../software/testing/folder.ts';

const step = stepById(await compileBook(CHECKOUT), 'software-download');
const NAMES = ['kubernetes', 'etcd', 'containerd', 'cni-plugins', 'coredns', 'registry', 'crane'];
const needed = loadComponents().filter(({ optional }) => !optional);
const downloaded = needed.filter(({ name }) => NAMES.includes(name));
const versions = Object.entries(VERSIONS).map(([name, version]) => [
  `KFS_VERSION_${name.toUpperCase()}`,
  version,
]);

/** `kfs` is the text of that command, and `binary` writes one of the projects' binaries. */
async function upstream(
  t: TestContext,
  kfs: string,
  binary: (to: string, of: Component, file: string) => void,
) {
  const folder = testFolder(t);
  const at = (name: string) => join(folder, name);
  const [binaries, served, state, temporary] = [at('binaries'), at('served'), at('state'), at('tmp')];
  for (const component of downloaded) {
    mkdirSync(join(binaries, component.name), { recursive: true });
    for (const file of filesOf(component)) binary(join(binaries, component.name, file), component, file);
  }
  for (const path of [state, temporary]) mkdirSync(path);
  replaceFile(join(folder, 'bin', 'kfs'), `#!/bin/sh\n${kfs}\n`, 0o755);
  const env = {
    ...Object.fromEntries(versions),
    KFS_STATE: state,
    KFS_BOOK: CHECKOUT,
    TMPDIR: temporary,
    PATH: `${folder}/bin:${process.env.PATH}`,
    no_proxy: '127.0.0.1',
  };
  await execa('bash', [join(import.meta.dirname, 'upstream.sh'), binaries, served], { env });
  // Both hosts redirect to the server that has the file.
  const files = sirv(served, { dev: true });
  const server = createServer((request, response) => {
    if (request.url!.endsWith('?stored')) return files(request, response);
    response.writeHead(302, { location: `${request.url}?stored` }).end();
  });
  const { port, close } = await listen(server, '127.0.0.1', 0);
  t.after(close);
  const run = (text: string) =>
    execa('bash', ['-euo', 'pipefail', '-c', text.replaceAll('https://', `http://127.0.0.1:${port}/`)], {
      env,
    });
  const leftovers = () => [
    ...readdirSync(temporary),
    ...readdirSync(state).filter(name => !['mirror', 'asked'].includes(name)),
  ];
  return { run, served, state, mirror: join(state, 'mirror'), leftovers };
}

const small = (t: TestContext) =>
  upstream(t, 'echo "$*" >> "$KFS_STATE/asked"', (to, { name }, file) => replaceFile(to, `${name} ${file}`));

test('each binary reaches its place in the mirror, the rest is built, and no download is left behind', async t => {
  const { run, state, mirror, leftovers } = await small(t);
  await run(step.text);
  for (const component of downloaded)
    for (const file of filesOf(component))
      assert.equal(
        readFileSync(join(mirror, mirrorPath(component, file)), 'utf8'),
        `${component.name} ${file}`,
      );
  const built = /^software build (.*)/m.exec(readFileSync(join(state, 'asked'), 'utf8'))![1]!.split(' ');
  assert.deepEqual([...built, ...NAMES].sort(), needed.map(({ name }) => name).sort());
  assert.deepEqual(leftovers(), []);
});

test('a damaged file stops the step before it reaches the mirror', async t => {
  const { run, served, mirror, leftovers } = await small(t);
  appendFileSync(join(served, globSync('**/kube-apiserver', { cwd: served })[0]!), 'damage');
  await assert.rejects(run(step.text), { stdout: /kube-apiserver: FAILED/ });
  assert.ok(!existsSync(mirror));
  assert.deepEqual(leftovers(), []);
});

if (process.env.KFS_FULL)
  test('with real binaries, the check passes, also where a build from source has begun', async t => {
    const kfs = join(CHECKOUT, 'kfs');
    await execa(kfs, ['software', 'build', '--no-mirror']);
    const cached = new Map(needed.map(component => [component, buildFolder(component)]));
    const { run, mirror } = await upstream(
      t,
      `exec "$KFS_BOOK/kfs" --state "$KFS_STATE" "$@"`,
      (to, component, file) => {
        copyFileSync(join(cached.get(component)!, file), to);
        // The projects' own builds have other digests than ours.
        appendFileSync(to, 'upstream');
      },
    );
    for (const [component, folder] of cached)
      for (const file of await filesBelow(folder))
        await place(join(folder, file), join(buildFolder(component), file));
    await run('kfs software build coredns crane');
    await assert.rejects(run(step.check!.text));
    await run(step.text);
    await run(`${step.check!.text}\nkfs mirror verify`);
    assert.match(
      (await execa(join(mirror, `etcd/${VERSIONS.etcd}/amd64/etcd`), ['--version'])).stdout,
      /etcd Version/,
    );
    await run('kfs software verify');
  });
