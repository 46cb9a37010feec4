/** Backups and alerts, about which a plan must decide: it names a place for them, or says `none`. Without Node. */

import { undecidedOf } from '../../runner/plan.ts';

export const SAFEGUARDS = ['backup', 'alerts'] as const;
export type Safeguard = (typeof SAFEGUARDS)[number];

export const NONE = 'none';

/** Takes the fields that say `none` out of a plan's data, which then has the form of a plan without them. */
export function withoutDeclined(written: unknown): { data: unknown; declined: Safeguard[] } {
  const declined = SAFEGUARDS.filter(name => (written as Record<string, unknown> | null)?.[name] === NONE);
  if (declined.length === 0) return { data: written, declined };
  const kept = Object.entries(written as object).filter(([key]) => !declined.some(name => name === key));
  return { data: Object.fromEntries(kept), declined };
}

type Decided = { [Name in Safeguard]?: unknown } & { declined?: Safeguard[] };

export const undecidedIn = (plan: Decided): Safeguard[] => undecidedOf(plan, SAFEGUARDS);
