/** Looks for secrets in files. What is printed names the secret and the file, and never the secret. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { filesAt } from '../../lab/disks.ts';
import { type Secret, textsOf } from './needles.ts';

export interface Find {
  secret: string;
  file: string;
}

/**
 * A search through a file, or everything below a folder. `scratch` is a folder of mode 0700, for the caller to remove:
 * the patterns are secret.
 */
export function searchFor(secrets: Secret[], scratch: string): (path: string) => Promise<Find[]> {
  const owners = new Map<string, string>();
  for (const { name, bytes } of secrets)
    for (const text of textsOf(bytes)) if (!owners.has(text)) owners.set(text, name);
  const patterns = join(scratch, 'patterns');
  writeFileSync(patterns, `${[...owners.keys()].join('\n')}\n`, { mode: 0o600 });
  const grep = execa({ env: { LC_ALL: 'C' }, lines: true, maxBuffer: 2 ** 30, reject: false });

  return async path => {
    const { stdout, exitCode } = await grep`grep -raoFH --null -f ${patterns} ${path}`;
    if (exitCode !== 0 && exitCode !== 1) throw new Error(`grep could not look through ${path}`);
    const finds = stdout.map(line => {
      const [file = '', text = ''] = line.split('\0');
      return { secret: owners.get(text) ?? 'a secret', file };
    });
    for (const file of await filesAt(path)) {
      const content = readFileSync(file);
      for (const { name, bytes } of secrets) if (content.includes(bytes)) finds.push({ secret: name, file });
    }
    return [...new Map(finds.map(find => [`${find.secret} ${find.file}`, find])).values()];
  };
}
