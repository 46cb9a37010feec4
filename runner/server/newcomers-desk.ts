/** Lets machines join that the plan doesn't have, as `kfs install welcome` does. */
import { join } from 'node:path';
import { folderOf } from '../install/folder.ts';
import { Welcomes } from '../install/welcome/welcome.ts';
import type { Replies } from '../protocol/messages.ts';

/** With a number, so many may join during the next hour. */
export type NewcomersDesk = (count?: number) => Promise<Replies['newcomers']>;

const HOUR_MS = 3_600_000;

export function newcomersDesk(state: string): NewcomersDesk {
  const welcomes = new Welcomes(folderOf(join(state, 'os')));
  return async count => {
    if (count !== undefined) await welcomes.begin(count, new Date(Date.now() + HOUR_MS));
    const { left, until } = await welcomes.now();
    return { left, until };
  };
}
