/** The commands that need a cluster, each once, in the lab of the state directory that `--state` names. */
import { join } from 'node:path';
import { execa } from 'execa';
import { ensurePackages } from '../../base/host-packages.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { nameOf, type Row, WITH_CLUSTER } from './support/commands.ts';
import { costOf, costText, GNU_TIME, nodeStart } from './support/cost.ts';
import { notRun, printLoad } from './support/figures.ts';
import { isWanted, OPTIONS } from './support/options.ts';
import { runningLab } from './support/running-lab.ts';

const KFS = join(CHECKOUT, 'kfs');

async function measure(row: Row, state: string, machine: string): Promise<void> {
  const words = row.words.replace('MACHINE', machine).split(' ');
  if (words[0] === 'run') {
    const { stdout } = await execa(KFS, ['--state', state, '--json', 'run', '--dry-run']);
    if (JSON.parse(stdout).length > 0)
      return notRun(nameOf(row), 'it would run steps, which `kfs run --dry-run` lists');
  }
  const cost = await costOf([KFS, '--state', state, ...words], { mayFind: row.mayFind });
  const found = cost.exitCode === 0 ? '' : `; exit code ${cost.exitCode}`;
  console.log(
    `${nameOf(row).padEnd(26)} ${costText(cost)}; ${cost.elapsed.toFixed(1)} s on the clock${found}`,
  );
}

const rows = WITH_CLUSTER.filter(row => isWanted(nameOf(row)));
const lab = await runningLab(OPTIONS.state);
if (typeof lab === 'string') for (const row of rows) notRun(nameOf(row), lab);
else {
  await ensurePackages([GNU_TIME], console.log);
  console.log(
    `Processor time and peak memory on this computer, without the lab's machines: ${lab.join(' ')}.`,
  );
  console.log(`Node's start takes ${costText(await nodeStart())}.`);
  for (const row of rows)
    await measure(row, OPTIONS.state!, lab[0]!).catch((error: Error) => {
      console.log(`${nameOf(row).padEnd(26)} FAILED with ${error.message}`);
      process.exitCode = 1;
    });
  printLoad();
}
