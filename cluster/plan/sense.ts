/** Does a plan of the right form make sense? Each rule says what is wrong, at which field, and what to do. */
import { applicationRules } from './applications.ts';
import { backupDiskRule, backupRule } from './backup.ts';
import { gitopsRules } from './gitops.ts';
import { metricsRule } from './metrics.ts';
import { operatorsRule } from './operators.ts';
import type { Draft, Finding } from './rule.ts';
import { addressRules } from './sense-addresses.ts';
import { machineRules } from './sense-machines.ts';
import { rangeRules } from './sense-ranges.ts';
import { reservationRules } from './sense-reservations.ts';

export const senseFindings = (draft: Draft): Finding[] =>
  [
    ...rangeRules,
    ...addressRules,
    ...machineRules,
    ...reservationRules,
    backupRule,
    backupDiskRule,
    ...applicationRules,
    operatorsRule,
    metricsRule,
    ...gitopsRules,
  ].flatMap(rule => rule(draft));
