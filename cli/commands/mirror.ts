/** `kfs mirror serve|verify|index|list`. */

import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { onInterrupt } from '../../base/interrupt.ts';
import { formatSize } from '../../base/words.ts';
import { loadPlanIfAny } from '../../cluster/plan/load.ts';
import { servedFrom } from '../../cluster/plan/served.ts';
import { loadComponents } from '../../software/component.ts';
import { imagesWithFormer } from '../../software/former.ts';
import { indexMirror } from '../../software/mirror.ts';
import { listMirror, verifyMirror } from '../../software/mirror-contents.ts';
import { curesFor } from '../../software/mirror-cures.ts';
import { serveMirror } from '../../software/serve.ts';
import { type Globals, globals } from '../context.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { progressLine } from '../terminal/progress.ts';
import { printResult } from '../terminal/result.ts';
import { notEmpty, portNumber } from '../values.ts';

export function register(cli: Command): void {
  const mirror = cli.command('mirror');
  mirror
    .command('serve')
    .description('serve the mirror over HTTP until you press Ctrl-C')
    .option(
      '--address <address>',
      "address to listen on (default: the workstation's in the plan, or 127.0.0.1)",
      notEmpty,
    )
    .option('--port <port>', 'port to listen on (default: the port in the plan, or 8080)', portNumber)
    .action((flags: ServeFlags, command: Command) => serve(flags, globals(command)));
  mirror
    .command('verify')
    .description('compare all files with SHA256SUMS')
    .action((_flags: unknown, command: Command) => verify(globals(command)));
  mirror
    .command('index')
    .description('create the container images and SHA256SUMS for the files in the mirror')
    .action(async (_flags: unknown, command: Command) => {
      const components = loadComponents();
      const context = globals(command);
      const options = { components, images: imagesWithFormer(components), report: progressLine() };
      const { sums } = await interruptible(signal =>
        indexMirror(context.paths.mirror, { ...options, signal }),
      );
      printResult(context, { files: Object.keys(sums).length });
    });
  mirror
    .command('list')
    .description('list the contents with their sizes')
    .action((_flags: unknown, command: Command) => list(globals(command)));
}

interface ServeFlags {
  address?: string;
  port?: number;
}

async function serve(flags: ServeFlags, context: Globals): Promise<void> {
  const plan =
    flags.port === undefined || flags.address === undefined ? loadPlanIfAny(context.paths.plan) : null;
  const port = flags.port ?? plan?.mirror.port ?? 8080;
  const address = flags.address ?? (plan ? servedFrom(plan) : '127.0.0.1');
  const server = await serveMirror(context.paths.mirror, address, port);
  const interrupted = new Promise(done => onInterrupt(done));
  printResult(context, { url: server.url }, `the mirror is at ${server.url}`);
  await interrupted;
  await server.close();
}

async function verify({ paths, json }: Globals): Promise<void> {
  const wrong = await verifyMirror(paths.mirror);
  const lines = wrong.map(({ file, why }) => `${file} ${why}`);
  printResult({ json }, { wrong: lines }, lines.join('\n') || 'all files in the mirror match their digests');
  if (wrong.length > 0) {
    const what =
      wrong.length === 1
        ? 'one file in the mirror is missing or has changed'
        : `${wrong.length} files in the mirror are missing or have changed`;
    const components = loadComponents();
    const files = wrong.map(({ file }) => file);
    throw new KfsError('software-invalid', what, {
      next: curesFor(files, components, imagesWithFormer(components)),
    });
  }
}

async function list({ paths, json }: Globals): Promise<void> {
  const rows = await listMirror(paths.mirror);
  const line = (name: string, bytes: number) => `${name.padEnd(44)} ${formatSize(bytes).padStart(10)}`;
  const total = rows.reduce((sum, row) => sum + row.bytes, 0);
  const lines = rows.map(({ path, files, bytes }) => `${line(path, bytes)}  ${files.join(' ')}`);
  printResult({ json }, rows, [...lines, line('total', total)], 2);
}
