/** Apple's devices reject a server's certificate that lasts more than 825 days, so the sites get a series of short ones. */
import { newSerial, type Stamp } from './certificate.ts';

const DAY_MS = 24 * 60 * 60 * 1000;
const after = (date: Date, days: number): Date => new Date(date.getTime() + days * DAY_MS);

/**
 * Each lasts two years, and begins a year after the one before it. The last one ends with the whole, and may be a little
 * longer, so that no two end on the same day.
 */
export function seriesOf({ notBefore, notAfter }: Stamp): Stamp[] {
  const first = { serial: newSerial(), notBefore, notAfter };
  if (notAfter <= after(notBefore, 800)) return [first];
  return [
    { ...first, notAfter: after(notBefore, 730) },
    ...seriesOf({ ...first, notBefore: after(notBefore, 365) }),
  ];
}
