/** `kfs mirror serve|verify|index|list`. Wired by runner/cli/commands/software.ts. */
import type { Command } from 'commander';
import { KfsError } from '../../../../base/errors.ts';
import { onInterrupt } from '../../../../base/interrupt.ts';
import type { Report } from '../../../../software/builder/cache.ts';
import { loadComponents } from '../../../../software/component.ts';
import { loadImages } from '../../../../software/image-list.ts';
import { indexMirror } from '../../../../software/mirror.ts';
import { listMirror, verifyMirror } from '../../../../software/mirror-contents.ts';
import { curesFor } from '../../../../software/mirror-cures.ts';
import { serveMirror } from '../../../../software/serve.ts';
import { interruptible } from '../../terminal/foreground.ts';

export interface MirrorContext {
  /** The mirror's folder in the state directory. */
  mirror: string;
  json: boolean;
  report: Report;
  /** Where the plan says that it is served, if there is a plan. */
  planned(): { address: string; port: number } | undefined;
}

type Context = (command: Command) => MirrorContext;

export function registerMirror(program: Command, context: Context): void {
  const mirror = program
    .command('mirror')
    .description('manage the mirror, a directory from which the machines fetch software');
  mirror
    .command('serve')
    .description('serve the mirror over HTTP until you press Ctrl-C')
    .option(
      '--address <address>',
      "address to listen on (default: the workstation's in the plan, or 127.0.0.1)",
    )
    .option('--port <port>', 'port to listen on (default: the port in the plan, or 8080)')
    .action((flags: ServeFlags, command: Command) => serve(flags, context(command)));
  mirror
    .command('verify')
    .description('compare all files with SHA256SUMS')
    .action((_flags: unknown, command: Command) => verify(context(command)));
  mirror
    .command('index')
    .description('create the container images and SHA256SUMS for the files in the mirror')
    .action(async (_flags: unknown, command: Command) => {
      const components = loadComponents();
      const { mirror, report } = context(command);
      await indexMirror(mirror, {
        ...{ components, images: loadImages(components), report, signal: interruptible() },
      });
    });
  mirror
    .command('list')
    .description('list the contents with their sizes')
    .action((_flags: unknown, command: Command) => list(context(command)));
}

interface ServeFlags {
  address?: string;
  port?: string;
}

async function serve(flags: ServeFlags, { mirror, planned }: MirrorContext): Promise<void> {
  const port = Number(flags.port ?? planned()?.port ?? 8080);
  if (!Number.isInteger(port) || port < 0 || port > 65535) {
    throw new KfsError('usage', `${flags.port} isn't a valid port`, {
      next: 'use a number up to 65535, or 0 for any free port',
    });
  }
  const server = await serveMirror(mirror, flags.address ?? planned()?.address ?? '127.0.0.1', port);
  process.stdout.write(`the mirror is at ${server.url}\n`);
  await new Promise(done => onInterrupt(done));
  await server.close();
}

async function verify({ mirror, json }: MirrorContext): Promise<void> {
  const wrong = await verifyMirror(mirror);
  const lines = wrong.map(({ file, why }) => `${file} ${why}`);
  if (json) process.stdout.write(`${JSON.stringify({ wrong: lines })}\n`);
  else for (const line of lines) process.stdout.write(`${line}\n`);
  if (wrong.length > 0) {
    const what =
      wrong.length === 1
        ? 'one file in the mirror is missing or has changed'
        : `${wrong.length} files in the mirror are missing or have changed`;
    const components = loadComponents();
    const files = wrong.map(({ file }) => file);
    throw new KfsError('software-invalid', what, {
      next: curesFor(files, components, loadImages(components)),
    });
  }
  if (!json) process.stdout.write('all files in the mirror match their digests\n');
}

async function list({ mirror, json }: MirrorContext): Promise<void> {
  const rows = await listMirror(mirror);
  if (json) return void process.stdout.write(`${JSON.stringify(rows, null, 2)}\n`);
  for (const { path, files, bytes } of rows)
    process.stdout.write(`${path.padEnd(44)} ${mebibytes(bytes).padStart(10)}  ${files.join(' ')}\n`);
  const total = rows.reduce((sum, row) => sum + row.bytes, 0);
  process.stdout.write(`${'total'.padEnd(44)} ${mebibytes(total).padStart(10)}\n`);
}

const mebibytes = (bytes: number): string => `${(bytes / 2 ** 20).toFixed(bytes < 10 * 2 ** 20 ? 1 : 0)} MiB`;
