/** Apple's devices reject a server's certificate that lasts more than 825 days, so the sites get a series of short ones. */
import { newSerial, type Stamp } from './certificate.ts';

const YEAR_MS = 365 * 24 * 60 * 60 * 1000;

/** Each lasts two years, and begins a year after the one before it. The last one ends with the whole. */
export function seriesOf({ notBefore, notAfter }: Stamp): Stamp[] {
  const end = new Date(Math.min(notBefore.getTime() + 2 * YEAR_MS, notAfter.getTime()));
  const first = { serial: newSerial(), notBefore, notAfter: end };
  if (end >= notAfter) return [first];
  return [first, ...seriesOf({ ...first, notBefore: new Date(notBefore.getTime() + YEAR_MS), notAfter })];
}
