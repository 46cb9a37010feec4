/** `state.json`: the format of a state directory, and whose keys it holds. */
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { readJson } from '../../base/json-file.ts';
import { replaceFile } from '../../base/replace-file.ts';
import type { StatePaths } from '../../runner/state.ts';
import { STATE_FORMAT } from '../migrations/state.ts';

const numbered = z.object({ format: z.int().positive() });
/** `root` is the digest of the root CA's public key. */
const keys = z.object({ machines: z.enum(['lab', 'real']), root: z.string() });
const schema = numbered.extend({ keys: keys.optional() });

export type About = z.infer<typeof schema>;
export type Keys = z.infer<typeof keys>;

const IF_DAMAGED = 'delete the file, and kfs writes it again';

/** A directory without the file has format 1. Throws state-broken for a newer format, whatever else the file contains. */
export function readAbout({ root, about }: StatePaths): About {
  const { format } = readJson(about, numbered, IF_DAMAGED) ?? { format: 1 };
  if (format > STATE_FORMAT)
    throw new KfsError(
      'state-broken',
      `a newer version of kfs has written ${root} (in format ${format}, but this version knows only formats up to ${STATE_FORMAT})`,
      { next: 'update this checkout (git pull), or use another directory with --state' },
    );
  return readJson(about, schema, IF_DAMAGED) ?? { format };
}

export const writeAbout = (paths: StatePaths, about: About): void =>
  replaceFile(paths.about, `${JSON.stringify(about)}\n`, 0o600);
