/**
 * From the page to Ignition: a machine's config is written as YAML, with Ignition's own field names, and becomes the
 * JSON that Ignition reads. One thing is added: `{ local: FILE }` stands for the contents of a file of the workstation,
 * so that no key is written on a page.
 */
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { parse } from 'yaml';
import { KfsError } from '../../base/errors.ts';
import { replaceFile } from '../../base/replace-file.ts';

/** Pure but for the files that `local` names. Throws when one of them cannot be read, or the text is not YAML. */
export function ignitionOf(yaml: string): string {
  return `${JSON.stringify(filled(parse(yaml), ''), null, 2)}\n`;
}

/** Ignition wants URLs under `contents`; everywhere else a text is a text. */
function filled(value: unknown, name: string): unknown {
  if (Array.isArray(value)) return value.map(item => filled(item, name));
  if (typeof value !== 'object' || value === null) return value;
  const { local, inline } = value as { local?: string; inline?: string };
  const bytes = local === undefined ? inline : read(local);
  if (bytes === undefined) {
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, filled(item, key)]));
  }
  if (name !== 'contents') return bytes.toString().trim();
  return { source: `data:;base64,${Buffer.from(bytes).toString('base64')}` };
}

function read(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (error) {
    throw new KfsError('image-failed', `the config names ${file}, which can't be read`, {
      next: 'run the steps of the earlier chapters first, which create this file',
      cause: error,
    });
  }
}

function ignitionFrom(file: string): string {
  try {
    return ignitionOf(read(file).toString());
  } catch (error) {
    if (error instanceof KfsError) throw error;
    // Later lines of the parser's message quote the file, which may contain a key.
    const why = (error as Error).message.replace(/:?\n.*/s, '');
    throw new KfsError('image-failed', `${file} isn't a valid config: ${why}`, {
      next: 'correct the YAML in this file',
      cause: error,
    });
  }
}

/** Writes `out`, readable by its owner only, since a host key is in it; the same content is not written again. */
export function writeConfig(from: string, out: string): void {
  const text = ignitionFrom(from);
  if (!existsSync(out) || readFileSync(out, 'utf8') !== text) replaceFile(out, text, 0o600);
  chmodSync(out, 0o600);
}

/** What `ignition-validate` of the image has to say of a config: nothing when it is right to the letter. */
export async function remarksOn(config: string, image: string): Promise<string> {
  const result = await execa(join(image, 'ignition-validate'), [config], {
    stdin: 'ignore',
    all: true,
    reject: false,
  });
  return result.all?.trim() || (result.shortMessage ?? '');
}
