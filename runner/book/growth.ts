/** What must be done again, on the machines that are there and on the workstation, when a machine is added. */
import type { Step } from './manifest.ts';

/** The variables whose value depends on how many machines the plan has. */
export const GROWS = /^KFS_(\w+_)?(MACHINES|ADDRESSES)$|^KFS_(ETCD_URLS|CEPH_MONITORS|CEPH_COPIES)$/;

export const againForNewMachines = (step: Step): boolean =>
  step.kind === 'step' &&
  !(step.for ?? step.on).startsWith('new') &&
  (step.byHand === true || step.variables.some(name => GROWS.test(name)));
