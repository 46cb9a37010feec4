/** From then on it is due. */
export const dueFrom = (notBefore: Date, notAfter: Date): Date =>
  new Date(notAfter.getTime() - (notAfter.getTime() - notBefore.getTime()) / 3);

/**
 * Less than a third of its life is left: time enough to mend whatever stands in the way of renewing it. A certificate
 * that was issued while the clock was ahead is due until it becomes valid.
 */
export function isDue(notBefore: Date, notAfter: Date, now: Date): boolean {
  return now < notBefore || now > dueFrom(notBefore, notAfter);
}
