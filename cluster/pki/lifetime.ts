import { X509Certificate } from 'node:crypto';

/** From the start of a file's first certificate to the end of its last. */
export function validity(pem: string): { notBefore: Date; notAfter: Date } {
  const last = pem.slice(pem.lastIndexOf('-----BEGIN CERTIFICATE-----'));
  return {
    notBefore: new X509Certificate(pem).validFromDate,
    notAfter: new X509Certificate(last).validToDate,
  };
}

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
