/** What must be done again, on the machines that are there and on the workstation, when a machine is added. */

import type { Step } from '../../runner/book/manifest.ts';
import { CLUSTER_VARIABLES, followsMachines } from './variables.ts';

/** A variable of one machine, such as its etcd member, usually stays the same. */
const GROWING = CLUSTER_VARIABLES.map(({ name }) => name).filter(followsMachines);

export const againForNewMachines = (step: Step): boolean =>
  step.kind === 'step' &&
  !(step.for ?? step.on).startsWith('new') &&
  (step.byHand === true || step.variables.some(name => GROWING.includes(name)));
