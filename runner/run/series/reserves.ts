/** When a join also runs the steps that let the cluster survive a machine, although the reader hasn't got to them. */
import type { Book } from '../cells/subjects.ts';

/** The fewest machines of which one may fail, and the most copies that Ceph keeps. */
const ENOUGH = 3;

/** Empty until the cluster has volumes, three control machines, and a machine for each copy. */
export function reserveSteps({ manifest, plan }: Book, reached: Set<string>, absent: string[]): string[] {
  const { reserves = '', volumes = '' } = manifest.hooks;
  const planned = (role: string) => plan?.machines.filter(({ roles }) => roles.includes(role)) ?? [];
  const present = (role: string) => planned(role).filter(({ name }) => !absent.includes(name));
  const isDue =
    reached.has(volumes) &&
    present('control').length >= Math.max(ENOUGH, planned('control').length) &&
    present('storage').length >= Math.min(ENOUGH, planned('storage').length);
  return isDue ? manifest.chapters.flatMap(({ steps }) => steps.slice(0, steps.indexOf(reserves) + 1)) : [];
}
