/** What Ignition writes at a machine's first boot, read from the step that creates its config. */
import { parse } from 'yaml';
import { z } from 'zod';
import type { Effect } from '../../../runner/book/effects-of-programs.ts';
import { expandBody, readFiles } from '../../../runner/book/files.ts';
import type { Version } from './versions.ts';

const contents = z.object({ inline: z.string().optional(), local: z.string().optional() });
const unit = z.object({ name: z.string(), enabled: z.boolean().optional(), contents: z.string().optional() });
const schema = z.object({
  storage: z.object({ files: z.array(z.object({ path: z.string(), contents })).default([]) }).prefault({}),
  systemd: z.object({ units: z.array(unit).default([]) }).prefault({}),
});

const PRESET = '/etc/systemd/system-preset/20-ignition.preset';

const ordersOf = (lines: string[]): string[] =>
  lines.length === 0
    ? ['']
    : lines.flatMap((line, at) => ordersOf(lines.toSpliced(at, 1)).map(rest => line + rest));

export function ignitionEffects({ step, variables }: Version): Effect[] {
  const [config] = readFiles(step.text);
  const { data } = schema.safeParse(parse(expandBody(config?.body ?? '', variables)));
  if (!data) return [];
  const write = (path: string, text: string): Effect => ({ does: 'write', path, source: { text } });
  const enabled = data.systemd.units.filter(({ enabled }) => enabled).map(({ name }) => name);
  return [
    ...data.storage.files.map(({ path, contents: { inline = '', local } }): Effect => {
      return local ? { does: 'write', path, source: { file: local } } : write(path, inline);
    }),
    ...data.systemd.units.flatMap(({ name, contents }) =>
      contents === undefined ? [] : [write(`/etc/systemd/system/${name}`, contents)],
    ),
    // Ignition writes these lines in another order at each installation.
    ...ordersOf(enabled.map(name => `enable ${name}\n`)).map(text => write(PRESET, text)),
    ...enabled.map((unit): Effect => ({ does: 'enable', unit })),
  ];
}
