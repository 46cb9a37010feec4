/** `kfs install serve` and `kfs install boot`. */
import { join } from 'node:path';
import type { Command } from 'commander';
import { onInterrupt } from '../../../base/interrupt.ts';
import type { Lock } from '../../../base/lock.ts';
import { areMade, BOOT_PARTS, installArguments, makeBootFiles } from '../../../cluster/install/boot-files.ts';
import type { Expected } from '../../../cluster/install/pxe/expected.ts';
import { type Starting, startFromNetwork } from '../../../cluster/install/pxe/serve.ts';
import { describeRequest } from '../../../cluster/install/requests.ts';
import { serveInstall } from '../../../cluster/install/server.ts';
import { markServing } from '../../../cluster/install/serving.ts';
import { describer } from '../../../cluster/install/welcome/describer.ts';
import { unusable } from '../../../cluster/pki/files.ts';
import { imageFolder, madeImage } from '../../../software/os-image/build.ts';
import { ensureLoaders } from '../../../software/os-image/loaders.ts';
import { handTerminal } from '../../terminal/foreground.ts';
import { printResult } from '../../terminal/result.ts';
import { notEmpty, portNumber } from '../../values.ts';
import { armings, type Context, type InstallContext, welcomes } from './context.ts';

const DEFAULT_PORT = 8443;
const DEFAULT_BOOT_PORT = 8081;

interface ServeFlags {
  address?: string;
  port: number;
  boot?: boolean;
  bootPort: number;
  here?: boolean;
}

export function registerServing(install: Command, context: Context): void {
  install
    .command('serve')
    .description('serve the configs of armed machines over TLS until you press Ctrl-C')
    .option('--address <address>', "address to listen on (default: the workstation's in the plan)", notEmpty)
    .option('--port <port>', 'port to listen on', portNumber, DEFAULT_PORT)
    .option(
      '--boot',
      'also boot armed machines over PXE, as a proxy DHCP server next to your router (needs root for the ports)',
    )
    .option(
      '--boot-port <port>',
      'port from which boot loaders fetch the installer',
      portNumber,
      DEFAULT_BOOT_PORT,
    )
    .option('--here', "listen on this computer's own network, even if the plan is for a lab")
    .action(async (flags: ServeFlags, command: Command) => {
      const where = context(command);
      const other = flags.here ? undefined : await where.commandInLab();
      if (!other) return serve(where, flags);
      const boot = flags.boot ? ['--boot', '--boot-port', `${flags.bootPort}`] : [];
      await handTerminal([...other, '--here', '--port', `${flags.port}`, ...boot]);
    });
  install
    .command('boot')
    .description('create the files for booting over the network: kernel, initial RAM disk, and arguments')
    .requiredOption('--out <dir>', 'the directory to create, which contains no secrets', notEmpty)
    .option('--port <port>', 'the port of kfs install serve', portNumber, DEFAULT_PORT)
    .action(async (flags: { out: string; port: number }, command: Command) => {
      const { workstation, tls, json } = context(command);
      const url = `https://${workstation}:${flags.port}`;
      await makeBootFiles({ image: await madeImage(BOOT_PARTS), ca: tls.ca, url, out: flags.out }).catch(
        error => {
          throw unusable(flags.out, error, 'write');
        },
      );
      printResult({ json }, { out: flags.out, url });
    });
}

async function serve(where: InstallContext, flags: ServeFlags): Promise<void> {
  const { configs, mirror, tls } = where;
  const tell = (message: string, details?: object) => printResult(where, { message, ...details }, message);
  const asked = new Promise(done => onInterrupt(done));
  const server = await serveInstall({
    folder: where.folder,
    planned: where.enrollment.machines,
    ownAddress: where.enrollment.ownAddress,
    configs,
    mirror,
    tls,
    address: flags.address ?? where.workstation,
    port: flags.port,
    describe: describer({
      ...{ armings: armings(where), welcomes: welcomes(where) },
      ...{ configs, enrollment: where.enrollment, tell },
    }),
    onRequest: asked => tell(describeRequest(asked), { request: asked }),
  });
  const over = new AbortController();
  const replaced = where
    .handedOver(over.signal)
    .then(() => tell('the cluster installs new machines now, so this service stops'));
  let starting: Starting | undefined;
  let serving: Lock | undefined;
  try {
    if (flags.boot) starting = await startMachines(where, flags, server.url, tell);
    if (flags.boot) serving = await markServing(where.folder);
    tell(`waiting for armed machines at ${server.url}`, { url: server.url });
    await Promise.race([asked, replaced, ...(starting ? [starting.ended] : [])]);
  } finally {
    over.abort();
    serving?.release();
    await starting?.close();
    await server.close();
  }
}

/** The files are made anew if the image, the CA, or the address are others than the last time. */
async function startMachines(
  where: InstallContext,
  flags: ServeFlags,
  url: string,
  tell: (line: string) => void,
): Promise<Starting> {
  const folder = join(where.configs, 'network');
  const files = { image: imageFolder(), ca: where.tls.ca, url, out: folder };
  if (!(await areMade(files))) await makeBootFiles({ ...files, image: await madeImage(BOOT_PARTS) });
  const address = flags.address ?? where.workstation;
  const starting = await startFromNetwork({
    ...{ address, port: flags.bootPort, subnet: where.subnet },
    ...{ folder, args: installArguments(url), loaders: await ensureLoaders(where.report) },
    expected: () => expectedNow(where),
    nameOf: mac => where.enrollment.machines().find(machine => machine.mac === mac)?.name,
    tell,
  });
  tell(`armed machines in ${where.subnet} that start from the network get the installer`);
  return starting;
}

async function expectedNow(where: InstallContext): Promise<Expected> {
  const { left, joining, turnedAway = [] } = await welcomes(where).now();
  const armed = await armings(where).expected();
  // This runs every second, so it reads the plan only when it has to.
  if (left <= 0 && Object.keys(joining).length === 0) return { macs: armed };
  const known = where.enrollment.machines().map(({ mac }) => mac);
  const macs = [...armed, ...Object.keys(joining).filter(mac => known.includes(mac))];
  return left > 0 ? { macs, known: [...new Set([...known, ...turnedAway])] } : { macs };
}
