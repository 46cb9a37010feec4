/** Kubernetes' quantities, such as `500m` and `2Gi`. */
import { z } from 'zod';

const FACTORS: Record<string, number> = { n: 1e-9, u: 1e-6, m: 1e-3, '': 1 };
for (const [index, letter] of [...'kMGTPE'].entries()) {
  FACTORS[letter] = 1000 ** (index + 1);
  FACTORS[`${letter.toUpperCase()}i`] = 1024 ** (index + 1);
}

/** NaN for any other text. */
export function parseQuantity(text: string): number {
  const [, number, unit = ''] = /^([\d.]+(?:[eE][+-]?\d+)?)([a-zA-Z]*)$/.exec(text) ?? [];
  return Number(number) * (FACTORS[unit] ?? Number.NaN);
}

/** In thousandths, so that sums of processor shares stay exact. */
export const quantity = z
  .string()
  .transform(text => Math.round(parseQuantity(text) * 1000))
  .pipe(z.number());

/** A size as a person types it, in whole MiB, or NaN. All units are binary: to Kubernetes, `512m` would be half a byte. */
export function typedMebibytes(text: string): number {
  const [, number = '', unit] =
    /^(\d{1,6}(?:\.\d+|,\d{1,2})?)\s*([MGT])I?B?$/.exec(text.trim().toUpperCase()) ?? [];
  return text.trim() === '0' ? 0 : Math.round(parseQuantity(`${number.replace(',', '.')}${unit}i`) / 2 ** 20);
}
