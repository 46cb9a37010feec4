/** The form of the edits that a page may send. */
import { z } from 'zod';
import type { PlanValue } from './plan-view.ts';

/** As deep as the longest path. Without a limit, a small message could overflow the stack. */
const MAX_DEPTH = 8;

function planValue(depth: number): z.ZodType<PlanValue> {
  const scalar = z.union([z.string().max(1000), z.number(), z.boolean()]);
  if (depth === 0) return scalar;
  const inner = planValue(depth - 1);
  return z.union([scalar, z.array(inner).max(500), z.record(z.string().max(100), inner)]);
}

export const edits = z
  .array(
    z.strictObject({
      path: z
        .array(z.union([z.string().max(100), z.strictObject({ item: z.string().max(1000) })]))
        .min(1)
        .max(MAX_DEPTH),
      value: planValue(MAX_DEPTH).nullable(),
    }),
  )
  .max(500);
