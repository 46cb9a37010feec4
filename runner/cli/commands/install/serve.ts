/** `kfs install serve` and `kfs install boot`. */
import { join } from 'node:path';
import type { Command } from 'commander';
import { onInterrupt } from '../../../../base/interrupt.ts';
import { imageFolder, madeImage } from '../../../../software/os-image/build.ts';
import { ensureLoaders } from '../../../../software/os-image/loaders.ts';
import { areMade, BOOT_PARTS, installArguments, makeBootFiles } from '../../../install/boot-files.ts';
import { folderOf } from '../../../install/folder.ts';
import type { Expected } from '../../../install/pxe/expected.ts';
import { type Starting, startFromNetwork } from '../../../install/pxe/serve.ts';
import { describeRequest } from '../../../install/requests.ts';
import { serveInstall } from '../../../install/server.ts';
import { describer } from '../../../install/welcome/describer.ts';
import { handTerminal } from '../../terminal/foreground.ts';
import { armings, type Context, type InstallContext, welcomes } from './context.ts';

const DEFAULT_PORT = '8443';
const DEFAULT_BOOT_PORT = '8081';

interface ServeFlags {
  address?: string;
  port: string;
  boot?: boolean;
  bootPort: string;
  here?: boolean;
}

export function registerServing(install: Command, context: Context): void {
  install
    .command('serve')
    .description('serve the configs of armed machines over TLS until you press Ctrl-C')
    .option('--address <address>', "address to listen on (default: the workstation's in the plan)")
    .option('--port <port>', 'port to listen on', DEFAULT_PORT)
    .option(
      '--boot',
      'also start armed machines from the network: answers beside your router, and only them (needs root for the ports)',
    )
    .option('--boot-port <port>', 'port from which boot loaders fetch the installer', DEFAULT_BOOT_PORT)
    .option('--here', "listen on this computer's own network, even if the plan is for a lab")
    .action(async (flags: ServeFlags, command: Command) => {
      const where = context(command);
      const other = flags.here ? undefined : await where.commandInLab();
      if (!other) return serve(where, flags);
      const boot = flags.boot ? ['--boot', '--boot-port', flags.bootPort] : [];
      await handTerminal([...other, '--here', '--port', flags.port, ...boot]);
    });
  install
    .command('boot')
    .description('create the files for booting over the network: kernel, initial RAM disk, and arguments')
    .requiredOption('--out <dir>', 'the directory to create, which contains no secrets')
    .option('--port <port>', 'the port of kfs install serve', DEFAULT_PORT)
    .action(async (flags: { out: string; port: string }, command: Command) => {
      const { workstation, tls } = context(command);
      const url = `https://${workstation}:${flags.port}`;
      await makeBootFiles({ image: await madeImage(BOOT_PARTS), ca: tls.ca, url, out: flags.out });
    });
}

async function serve(where: InstallContext, flags: ServeFlags): Promise<void> {
  const { configs, mirror, tls } = where;
  const tell = (line: string) => void process.stdout.write(`${line}\n`);
  const asked = new Promise(done => onInterrupt(done));
  const server = await serveInstall({
    folder: folderOf(where.configs),
    planned: where.enrollment.machines,
    configs,
    mirror,
    tls,
    address: flags.address ?? where.workstation,
    port: Number(flags.port),
    describe: describer({
      ...{ armings: armings(where), welcomes: welcomes(where) },
      ...{ configs, enrollment: where.enrollment, tell },
    }),
    onRequest: asked => tell(describeRequest(asked)),
  });
  const over = new AbortController();
  const replaced = where
    .replaced(over.signal)
    .then(other => tell(`${other} installs new machines now, so this service ends`));
  let starting: Starting | undefined;
  try {
    if (flags.boot) starting = await startMachines(where, flags, server.url, tell);
    tell(`waiting for armed machines at ${server.url}`);
    await Promise.race([asked, replaced, ...(starting ? [starting.ended] : [])]);
  } finally {
    over.abort();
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
    ...{ address, port: Number(flags.bootPort), subnet: where.subnet },
    ...{ folder, args: installArguments(url), loaders: await ensureLoaders(where.report) },
    expected: () => expectedNow(where),
    nameOf: mac => where.enrollment.machines().find(machine => machine.mac === mac)?.name,
    tell,
  });
  tell(`armed machines in ${where.subnet} that start from the network get the installer`);
  return starting;
}

async function expectedNow(where: InstallContext): Promise<Expected> {
  const { left, joining } = await welcomes(where).now();
  const macs = [...(await armings(where).expected()), ...Object.keys(joining)];
  return left > 0 ? { macs, known: where.enrollment.machines().map(({ mac }) => mac) } : { macs };
}
