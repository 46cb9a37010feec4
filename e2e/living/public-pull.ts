/** A node pulls an image from `public-registry.ts`, which runs in the lab at the workstation's address. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { LabServer } from '../../lab/servers.ts';
import { insideLabArgv } from '../../lab/ssh.ts';
import { builtFile } from '../../software/built-file.ts';
import type { BookLab } from '../book/book-lab.ts';

const PORT = 5443;
const NAMESPACE = 'public-pull';

/** The node learns of the CA as it does of the public ones, so nothing of containerd is changed or restarted. */
const CA_FILE = '/usr/local/share/ca-certificates/public-pull.crt';
const FORGET = `rm --force ${CA_FILE}; find /etc/ssl/certs -xtype l -delete; update-ca-certificates`;

/** Rejects if the node pulls before it trusts the CA, or fails afterwards. It uses the plan's last node. */
export async function pullsPublicImage(cluster: BookLab): Promise<void> {
  const { paths, lab } = cluster;
  const { domain, network, machines } = cluster.plan;
  const node = machines.findLast(({ roles }) => roles.includes('node'))!.name;
  const server = new LabServer(lab.paths, NAMESPACE);
  const keeper = await lab.insidePid();
  const host = `workstation.${domain}`;
  const [image, greeting] = [`${host}:${PORT}/library/app:1`, randomUUID()];
  const kubectl = (...words: string[]) => cluster.kubectl(`--namespace=${NAMESPACE}`, ...words);
  const run = (pod: string) =>
    kubectl(
      ...['run', pod, `--image=${image}`, '--restart=Never', `--overrides={"spec":{"nodeName":"${node}"}}`],
      ...['--command', '--', 'cat', '/greeting'],
    );
  const program = [
    process.execPath,
    join(import.meta.dirname, 'public-registry.ts'),
    await builtFile('registry'),
  ];
  const address = network.workstation;
  try {
    await server.switchOn(keeper, { argv: [...program, host, address, String(PORT)], address, port: PORT });
    await publish(keeper, server.folder, join(paths.mirror, 'images/toolbox/1.37.0'), image, greeting);
    await kubectl('create', 'namespace', NAMESPACE);
    await kubectl('wait', 'serviceaccount/default', '--for=create');

    await run('untrusted');
    const waiting = '{.status.containerStatuses[0].state.waiting.message}';
    await kubectl('wait', 'pod/untrusted', `--for=jsonpath=${waiting}`, '--timeout=5m');
    const refusal = await kubectl('get', 'pod/untrusted', `--output=jsonpath=${waiting}`);
    assert.match(refusal, /certificate signed by unknown authority/);
    await kubectl('delete', 'pod/untrusted');

    const ca = readFileSync(join(server.folder, 'ca.crt'), 'utf8');
    await cluster.root(
      `install -D -m 0644 /dev/stdin ${CA_FILE} <<EOF\n${ca}EOF\nupdate-ca-certificates`,
      node,
    );
    await run('trusted');
    await kubectl('wait', 'pod/trusted', '--for=jsonpath={.status.phase}=Succeeded', '--timeout=5m');
    assert.equal(await kubectl('logs', 'trusted'), greeting);
    const requests = readFileSync(join(server.folder, 'requests'), 'utf8');
    assert.match(requests, /^token repository:library\/app:pull$/m);
    assert.match(requests, /^GET .*\/blobs\/sha256\//m);
  } finally {
    await server.switchOff();
    rmSync(server.folder, { recursive: true, force: true });
    await cluster.root(FORGET, node);
    await kubectl('delete', 'namespace', NAMESPACE, '--ignore-not-found');
  }
}

/** Public images are indexes of platforms. The new layer is one that no node can have. */
async function publish(
  keeper: string,
  folder: string,
  base: string,
  image: string,
  greeting: string,
): Promise<void> {
  writeFileSync(join(folder, 'greeting'), greeting);
  const script = `cd "$1"
    tar --create --file=layer.tar --mode=a+r greeting
    "$0" push "$2" "$3-base"
    "$0" mutate "$3-base" --append=layer.tar --tag="$3-amd64"
    "$0" index append --manifest="$3-amd64" --tag="$3"
    : > requests`;
  const command = ['bash', '-ec', script, await builtFile('crane'), folder, base, image];
  const [program, ...words] = insideLabArgv(keeper, command);
  await execa(program!, words, {
    env: { SSL_CERT_FILE: join(folder, 'ca.crt'), NO_PROXY: '*', no_proxy: '*' },
  });
}
