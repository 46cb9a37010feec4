/** `kfs software outdated` and `faults`: what became known of the software since its versions were chosen. */

import type { Command } from 'commander';
import { type Builder, ensureBuilder } from '../../../software/builder/builder.ts';
import { choose } from '../../../software/choose.ts';
import { type Component, loadComponents } from '../../../software/component.ts';
import { builtFromSource, faultsInWords, knownFaults } from '../../../software/faults.ts';
import { outdated } from '../../../software/outdated.ts';
import { type Globals, globals } from '../../context.ts';
import { progressLine } from '../../terminal/progress.ts';

export function registerNews(software: Command): void {
  software
    .command('outdated')
    .description(
      'list newer versions from the Go module proxy and Debian, and known vulnerabilities in your builds',
    )
    .argument('[component...]', 'only these (default: all components)')
    .action((names: string[], _flags: unknown, command: Command) => printOutdated(names, globals(command)));
  software
    .command('faults')
    .description('list known vulnerabilities in your builds, from the Go vulnerability database')
    .argument('[component...]', 'only these (default: all components)')
    .action((names: string[], _flags: unknown, command: Command) => printFaults(names, globals(command)));
}

/** Of the optional ones, too, one wants to know that they are old. */
const named = (names: string[]) => (names.length === 0 ? loadComponents() : choose(loadComponents(), names));

async function printOutdated(names: string[], { json }: Globals): Promise<void> {
  const components = named(names);
  const builder = await ensureBuilder(progressLine());
  const rows = await outdated(components, builder);
  if (json) return void process.stdout.write(`${JSON.stringify(rows, null, 2)}\n`);
  if (rows.length === 0) process.stdout.write('all components have the newest version\n');
  for (const row of rows) process.stdout.write(`${row.name.padEnd(24)} ${row.version} → ${row.newest}\n`);
  process.stdout.write(`\n${await describeFaults(components, () => Promise.resolve(builder))}`);
}

async function printFaults(names: string[], { json }: Globals): Promise<void> {
  const components = named(names);
  const builder = () => ensureBuilder(progressLine());
  if (!json) return void process.stdout.write(await describeFaults(components, builder));
  const built = builtFromSource(components).length > 0;
  const faults = built ? await knownFaults(components, await builder()) : { components: [] };
  process.stdout.write(`${JSON.stringify(faults, null, 2)}\n`);
}

/** Where nothing is built, nothing is made or fetched to find that out. */
async function describeFaults(components: Component[], builder: () => Promise<Builder>): Promise<string> {
  if (builtFromSource(components).length === 0)
    return 'there are no builds here to search for known vulnerabilities\n';
  return faultsInWords(await knownFaults(components, await builder()));
}
