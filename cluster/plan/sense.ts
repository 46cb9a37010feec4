/** Does a plan of the right form make sense? Each rule says what is wrong, at which field, and what to do. */
import { FEATURES } from '../features/all.ts';
import type { FeatureRule } from './feature.ts';
import { reservedBy } from './namespaces.ts';
import type { Draft, Finding } from './rule.ts';
import { addressRules } from './sense-addresses.ts';
import { machineRules } from './sense-machines.ts';
import { rangeRules } from './sense-ranges.ts';

const RULES: FeatureRule[] = [
  ...rangeRules,
  ...addressRules,
  ...machineRules,
  ...FEATURES.flatMap(({ rules = [] }) => rules),
];

export const senseFindings = (draft: Draft): Finding[] => RULES.flatMap(rule => [...rule(draft, reservedBy)]);
