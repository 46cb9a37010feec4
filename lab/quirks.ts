import { z } from 'zod';
import { KfsError } from '../base/errors.ts';

export const quirksSchema = z.object({
  /** Network cards; behind all but the first nobody answers. QEMU only. */
  cards: z.number().optional(),
  /** Bytes of a sector of the system disk. QEMU only. */
  sectors: z.number().optional(),
  /** Hours by which the clock is wrong when a machine is switched on. QEMU only. */
  clock: z.number().optional(),
  /** The firmware tries the network before the disk, as many machines do when they are new. QEMU only. */
  networkFirst: z.boolean().optional(),
  /** Minutes for which the router lends an address. */
  lease: z.number().optional(),
  /**
   * Days by which the lab is ahead of this computer: its router tells that time, and its machines start with it. What a
   * saved lab has on its disks is then so much older.
   */
  later: z.number().optional(),
  /** File of one more disk, behind those of the plan, with what is on it. */
  other: z.string().optional(),
});
export type Quirks = z.infer<typeof quirksSchema>;

/** A kernel that is a program has one card, and the host's clock. */
export function refuseQuirks({ cards, sectors, clock, networkFirst }: Quirks, backend: string): void {
  const given = [cards, sectors, clock, networkFirst].some(value => value !== undefined);
  if (backend === 'qemu' || !given) return;
  const message = `--cards, --sectors, --clock, and --network-first work only with the qemu backend, not with ${backend}`;
  throw new KfsError('usage', message, {
    next: 'add --backend qemu, and use another state directory with its own plan: kfs --state DIR lab up --backend qemu',
  });
}
