/**
 * A machine proves itself only by the host key in its config. If two computers asked for that config, the one that answers
 * may be a stranger's, and the steps would give it the cluster's keys.
 */

import type { Obstacle } from '../../../runner/run/series/rounds.ts';
import { Requests } from '../../install/requests.ts';

/** Lasts until the machine has received a config again. */
export async function duplicateRequest(folder: string, names: string[]): Promise<Obstacle | undefined> {
  const all = await new Requests(folder).all();
  for (const name of names) {
    const own = all.filter(({ machine }) => machine === name);
    const handed = own.findLast(({ outcome }) => outcome === 'handed out');
    const duplicate = handed && own.find(asked => asked.outcome !== 'handed out' && asked.at >= handed.at);
    if (!duplicate) continue;
    const what = `${name}'s config went to ${handed.from}, and ${duplicate.from} asked for it again at ${duplicate.at}, so another computer may have ${name}'s host key`;
    const next = `give ${name} a new host key and arm it again, as "Attackers on your network" in the chapter "Zero-touch PXE installation" describes`;
    return { kind: 'stuck', reason: `${what}: ${next}` };
  }
  return undefined;
}
