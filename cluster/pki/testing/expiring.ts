/** Certificates as editions up to 1.1.0 issued them, ten months ago. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { inDays } from '../../../lab/network/time.ts';
import type { Plan } from '../../plan/plan.ts';
import { catalogue } from '../catalogue.ts';
import { certifiedKey, issue, newStamp } from '../certificate.ts';
import { replace } from '../files.ts';

export const DAYS_LEFT = 65;

/** Replaces all but the authorities, and returns their files. */
export function makeExpiring(plan: Plan, pki: string): string[] {
  const read = (file: string) => readFileSync(join(pki, file), 'utf8');
  return catalogue(plan).flatMap(entry => {
    if (entry.kind !== 'certificate' || entry.authority) return [];
    const file = `${entry.file}.crt`;
    const signer = { certificate: read(`${entry.issuer}.crt`), key: read(`${entry.issuer}.key`) };
    const stamp = newStamp({ ...entry, days: 365 }, inDays(DAYS_LEFT - 365));
    replace(join(pki, file), issue(entry, certifiedKey(read(file)), signer, stamp));
    return [file];
  });
}
