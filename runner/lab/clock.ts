/** How far the clocks of the lab's machines are ahead of this computer's. */
import { Lab, labExists } from '../../lab/lab.ts';
import type { StatePaths } from '../state.ts';

/** In days. Only `kfs lab up --later` makes it more than 0. */
export async function daysAhead(paths: StatePaths): Promise<number> {
  if (!labExists(paths.lab)) return 0;
  return (await new Lab(paths.lab).spec()).settings.later ?? 0;
}
