/** A certificate's fields, in place of its base64. */
import { X509Certificate } from 'node:crypto';

const USAGES: Record<string, string> = { '1.3.6.1.5.5.7.3.1': 'servers', '1.3.6.1.5.5.7.3.2': 'clients' };

const oneLine = (name: string): string => name.split('\n').reverse().join(', ');
const day = (date: Date): string => date.toISOString().slice(0, 10);

/** Of the first certificate in the text. Undefined for any other text. */
export function decoded(text: string): Record<string, string> | undefined {
  if (!text.startsWith('-----BEGIN CERTIFICATE-----')) return undefined;
  let certificate: X509Certificate;
  try {
    certificate = new X509Certificate(text);
  } catch {
    return undefined;
  }
  const { subject, issuer, subjectAltName, keyUsage, ca, validFromDate, validToDate } = certificate;
  const usages = keyUsage?.map(oid => USAGES[oid] ?? oid).join(' and ');
  const further = text.split('-----BEGIN').length - 2;
  return {
    Subject: oneLine(subject),
    Issuer: oneLine(issuer),
    ...(subjectAltName && { Names: subjectAltName.replace(/(DNS|IP Address):/g, '') }),
    For: ca ? `signing certificates${usages ? ` of ${usages}` : ''}` : (usages ?? 'any use'),
    Valid: `${day(validFromDate)} to ${day(validToDate)}`,
    Serial: certificate.serialNumber,
    ...(further > 0 && { Chain: `${further} more in this file` }),
  };
}
