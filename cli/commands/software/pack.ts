/** `kfs software pack`. */
import { resolve } from 'node:path';
import type { Command } from 'commander';
import { releaseTag } from '../../../software/published/address.ts';
import { listName } from '../../../software/published/list.ts';
import { type Globals, globals } from '../../context.ts';
import { interruptible } from '../../terminal/interruptible.ts';
import { progressLine } from '../../terminal/progress.ts';
import { printResult } from '../../terminal/result.ts';

interface Flags {
  out: string;
  list?: boolean;
}

export function registerPack(software: Command): void {
  software
    .command('pack')
    .description("write the files for a forge's release, from which readers fetch the builds")
    .argument(
      '[build...]',
      "only these components, or the lab's kernel or image (default: all, even optional ones)",
    )
    .option('--out <folder>', "where to create the release's directory", 'builds')
    .option('--list', 'only name the builds, each with the file that lists its digests')
    .action((names: string[], flags: Flags, command: Command) =>
      interruptible(signal => pack(names, flags, globals(command), signal)),
    );
}

async function pack(names: string[], flags: Flags, context: Globals, signal: AbortSignal): Promise<void> {
  const { chooseBuilds, packBuild } = await import('../../../cluster/publish/releases.ts');
  const chosen = await chooseBuilds(names);
  const tag = releaseTag();
  const builds = chosen.map(({ name, folder }) => ({ name, list: listName(folder) }));
  const lines = builds.map(({ name, list }) => `${name.padEnd(24)} ${list}`);
  if (flags.list) return printResult(context, { tag, builds }, lines);
  const out = resolve(flags.out, tag);
  const report = progressLine();
  for (const { ensure, folder } of chosen) {
    await ensure(report, signal);
    await packBuild(folder, out);
    signal.throwIfAborted();
  }
  printResult(context, { tag, builds, out }, `attach the files in ${out} to a release with the tag ${tag}`);
}
