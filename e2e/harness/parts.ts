/** A suite that consists of parts. They run one after another, also after a failure, and `--only` takes a part's name. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { duration } from '../../base/duration.ts';
import { runSuite } from './run-suite.ts';
import { type Outcome, type Part, type Suite, sumOf } from './suite.ts';

export function suiteOf(suite: Pick<Suite, 'name' | 'scope' | 'about' | 'minutes'>, parts: Part[]): Suite {
  const partsWith = (filter?: string) =>
    parts.filter(part => filter === undefined || part.name === filter || part.matches?.(filter));
  return {
    minutes: parts.reduce((sum, { minutes = 0 }) => sum + minutes, 0),
    ...suite,
    parts: parts.map(({ name }) => name),
    needs: parts.flatMap(({ needs = [] }) => needs),
    matches: filter => partsWith(filter).length > 0,
    async run(context) {
      const outcomes: Outcome[] = [];
      for (const part of partsWith(context.filter)) {
        if (context.signal.aborted) break;
        const output = join(context.output, part.name);
        mkdirSync(output);
        const filter = part.name === context.filter ? undefined : context.filter;
        const result = await runSuite(part, { ...context, output, filter }, Infinity);
        process.stdout.write(`${part.name} took ${duration(result.durationMs)}\n`);
        outcomes.push({ ...result, failures: result.failures?.map(line => `${part.name}: ${line}`) });
      }
      return sumOf(...outcomes);
    },
  };
}
