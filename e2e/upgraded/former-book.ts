/** Reads an earlier edition's book, whose outline and attributes today's compiler would refuse. */
import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { readBook } from '../../runner/book/compile.ts';
import type { Manifest } from '../../runner/book/manifest.ts';
import { parseMeta } from '../../runner/book/meta.ts';

/** Its steps but the migrations, with what `shortestWay` asks of them. Up to 1.1.0, each of those was a flag. */
export async function formerSteps(checkout: string): Promise<Pick<Manifest, 'steps'>> {
  using copy = mkdtempDisposableSync(join(tmpdir(), 'kfs-former-book-'));
  cpSync(join(checkout, 'content'), join(copy.path, 'content'), { recursive: true });
  const outline = join(copy.path, 'content/book.yaml');
  writeFileSync(outline, stringify({ parts: parse(readFileSync(outline, 'utf8')).parts }));
  const { chapters } = await readBook(copy.path);
  const steps = chapters.flatMap(({ steps, parsed }) =>
    steps.flatMap(step => {
      const { meta } = parsed.fences.find(({ place }) => place.line === step.place.line)!;
      const flags = parseMeta(meta).attributes.map(({ name }) => name);
      const marks = flags
        .filter(name => ['drill', 'lesson', 'example', 'asked'].includes(name))
        .map(name => [name, true]);
      const when = flags.flatMap(name => ({ several: name, dhcp: 'network.devices' })[name] ?? []);
      return flags.includes('migrates')
        ? []
        : { ...step, ...Object.fromEntries(marks), ...(when[0] && { when }) };
    }),
  );
  return { steps };
}
