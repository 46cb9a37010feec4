/** Results that outlive a build, by the digest of all that they follow from. */
import { hash } from 'node:crypto';
import { appendFileSync, existsSync, readFileSync } from 'node:fs';

/** A line of the file is a digest and a result. Without a file, nothing is kept. */
export function rememberIn(file: string | undefined) {
  const lines = file && existsSync(file) ? readFileSync(file, 'utf8').split('\n') : [];
  const known = new Map(lines.map(line => [line.slice(0, 64), line.slice(64)]));
  return async <T>(inputs: unknown, work: () => Promise<T>): Promise<T> => {
    const digest = hash('sha256', JSON.stringify(inputs));
    try {
      if (known.has(digest)) return JSON.parse(known.get(digest)!) as T;
    } catch {
      // A build that was stopped has left half a line.
    }
    const result = await work();
    known.set(digest, JSON.stringify(result));
    if (file) appendFileSync(file, `\n${digest}${known.get(digest)}`);
    return result;
  };
}
