/**
 * Where the machines find the mirror and the installer: on the workstation, or, while the cluster stands in for it
 * (`STANDS_IN_FOR_WORKSTATION`), at the address that moves with the API.
 */
import type { Plan } from './plan.ts';

export const servedFrom = ({ network, api }: Plan): string =>
  process.env.STANDS_IN_FOR_WORKSTATION ? api.address : network.workstation;

export const mirrorUrl = (plan: Plan): string => `http://${servedFrom(plan)}:${plan.mirror.port}`;
