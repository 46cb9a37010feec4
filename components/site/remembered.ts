/** Results that outlive a build, by the digest of all that they follow from. */
import { hash } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { ZodType } from 'zod';

/** A line of the file is a digest and a result. Without a file, nothing is kept. */
export function rememberIn<T>(file: string | undefined, schema: ZodType<T>) {
  const lines = file && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const known = new Map(lines.map(line => [line.slice(0, 64), line.slice(64)]));
  return async (inputs: unknown, work: () => Promise<T>): Promise<T> => {
    const digest = hash('sha256', JSON.stringify(inputs));
    try {
      if (known.has(digest)) return schema.parse(JSON.parse(known.get(digest)!));
    } catch {
      // A build that was stopped has left half a line, or an earlier program another form.
    }
    const result = await work();
    known.set(digest, JSON.stringify(result));
    if (file) appendFileSync(file, `\n${digest}${known.get(digest)}`);
    return result;
  };
}
