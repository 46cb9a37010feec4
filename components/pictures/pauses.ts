/** The pauses that the ledgers noticed in each drill, read from what the book's command `pauses` printed. */

export interface LedgerPauses {
  /** What the ledger wrote to or asked: `api`, `files`. */
  name: string;
  count: number;
  /** In seconds, the longest first. The command prints only a few. */
  longest: number[];
}

export interface DrillPauses {
  step: string;
  ledgers: LedgerPauses[];
}

const HEAD = /^\s+pauses\s+the longest, in seconds\s*$/;
const ROW = /^(\S+)\s+(\d+)((?:\s+\d+)*)\s*$/;

/** One entry for each step that printed the table, in the order of `outputs`. */
export const pausesIn = (outputs: Record<string, string>): DrillPauses[] =>
  Object.entries(outputs).flatMap(([step, output]) => {
    const lines = output.split('\n');
    const head = lines.findIndex(line => HEAD.test(line));
    if (head < 0) return [];
    const rows = lines.slice(head + 1).map(line => ROW.exec(line));
    const end = rows.indexOf(null);
    const ledgers = rows.slice(0, end < 0 ? undefined : end).map(row => ({
      name: row?.[1] ?? '',
      count: Number(row?.[2]),
      longest: (row?.[3]?.match(/\d+/g) ?? []).map(Number),
    }));
    return [{ step, ledgers }];
  });

export const longestOf = (drills: readonly DrillPauses[]): number =>
  Math.max(0, ...drills.flatMap(({ ledgers }) => ledgers.flatMap(({ longest }) => longest)));
