/** Every command that needs no cluster, on a small and a large input, beside Node's start and another checkout. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePackages } from '../../base/host-packages.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { nameOf, type Row, WITHOUT_CLUSTER } from './support/commands.ts';
import { type Cost, cheapest, costOf, costText, GNU_TIME, nodeStart } from './support/cost.ts';
import { printLoad, told } from './support/figures.ts';
import type { Input } from './support/inputs.ts';
import { isWanted, OPTIONS } from './support/options.ts';
import { scratch } from './support/scratch.ts';

/** Each checkout gets a directory of its own, because a newer one may migrate it. */
async function prepare(checkout: string, input: Input, cwd: string) {
  const options = await input.make(cwd);
  return (row: Row): Promise<Cost> => {
    const { words, without, mayFind } = row;
    const argv = [join(checkout, 'kfs'), ...options, ...words.split(' ')];
    const measure = () => {
      const path =
        without && ('input' in without ? join(cwd, without.input) : join(checkout, without.checkout));
      if (path) rmSync(path, { recursive: true, force: true });
      return costOf(argv, { cwd, mayFind });
    };
    return row.once || row.prepares ? measure() : cheapest(measure);
  };
}

function verdict({ goal }: Row, cost: Cost, small: Cost | undefined): string | undefined {
  if (!goal) return undefined;
  if ('seconds' in goal) return told(`≤ ${goal.seconds} s`, cost.processor <= goal.seconds);
  if ('nodes' in goal) return told(`≤ ${goal.nodes} × Node`, cost.processor <= goal.nodes * node.processor);
  const times = small && Math.max(cost.processor / small.processor, cost.memory / small.memory);
  return times === undefined ? undefined : told(`≤ ${goal.smalls} × small`, times <= goal.smalls);
}

/** The rows that `--only` asks for with this input, and those that prepare them. */
function rowsFor({ name }: Input, rows: Row[]): Row[] {
  const wanted = rows.filter(row => isWanted(`${nameOf(row)}: ${name}`));
  const last = rows.findLastIndex(row => wanted.includes(row));
  return rows.filter((row, at) => wanted.includes(row) || (row.prepares && at < last));
}

async function measureGroup(inputs: Input[], rows: Row[]): Promise<void> {
  using folder = scratch();
  const sizes = [];
  for (const [at, input] of inputs.entries()) {
    const its = rowsFor(input, rows);
    if (its.length === 0) continue;
    const ours = await prepare(CHECKOUT, input, join(folder.path, `ours-${at}`));
    const other =
      OPTIONS.against && (await prepare(OPTIONS.against, input, join(folder.path, `other-${at}`)));
    sizes.push({ name: input.name, its, ours, other });
  }
  for (const row of rows) {
    const asked = sizes.filter(({ its }) => its.includes(row));
    if (asked.length > 0) console.log(nameOf(row));
    let small: Cost | undefined;
    for (const { name, ours, other } of asked) {
      const parts: (string | undefined)[] = [];
      try {
        const cost = await ours(row);
        parts.push(costText(cost), `${(cost.processor / node.processor).toFixed(1)} × Node`);
        if (small) parts.push(`${(cost.processor / small.processor).toFixed(1)} × small`);
        parts.push(verdict(row, cost, small));
        if (name === inputs[0]!.name) small = cost;
      } catch (error) {
        parts.push(`FAILED with ${(error as Error).message}`);
        process.exitCode = 1;
      }
      const refusal = (error: Error) => error.message.split('\n')[0];
      if (other) parts.push(`the other checkout: ${await other(row).then(costText, refusal)}`);
      console.log(`  ${name.padEnd(22)} ${parts.filter(Boolean).join('; ')}`);
    }
  }
}

await ensurePackages([GNU_TIME], console.log);
const node = await nodeStart();
console.log(`Processor time and peak memory. Node's start takes ${costText(node)}.`);
for (const { inputs, rows } of WITHOUT_CLUSTER) await measureGroup(inputs, rows);
printLoad();
