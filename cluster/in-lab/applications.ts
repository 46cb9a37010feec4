/** The ways from the workstation's ordinary programs to the API and to the web sites of a lab. */
import { KfsError } from '../../base/errors.ts';
import { type Forward, forward, LOOPBACK } from '../../lab/forwards.ts';
import { Lab } from '../../lab/lab.ts';
import type { StatePaths } from '../../runner/state.ts';
import { nthAddress } from '../plan/addresses.ts';
import { setInPlan } from '../plan/edit.ts';
import { loadPlan } from '../plan/load.ts';
import { ofLab, type Plan } from '../plan/plan.ts';
import { siteNames } from '../plan/sites.ts';

/** Resolves with `127.0.0.1:PORT`. */
async function open(paths: StatePaths, wanted: Forward): Promise<string> {
  const lab = new Lab(paths.lab);
  return `${LOOPBACK}:${await forward(lab.paths, await lab.insidePid(), wanted)}`;
}

export const openApi = (paths: StatePaths, plan: Plan): Promise<string> =>
  open(paths, { address: plan.api.address, port: 6443, outside: 16443 });

/** With the two sites of the book. */
const applicationsFor = ({ network: { subnet } }: Plan) => ({
  door: nthAddress(subnet, 200),
  addresses: `${nthAddress(subnet, 201)}-${nthAddress(subnet, 219)}`,
  sites: ['hello', 'news'].map(name => ({ name, namespace: name })),
});

/** The lab's commands can't add this field for real machines. */
export function assertOfLab(plan: Plan, field: string, chapter: string): void {
  if (ofLab(plan)) return;
  const next = `add \`${field}\` to the plan yourself, as the chapter "${chapter}" shows`;
  throw new KfsError('usage', "the plan's machines aren't in the lab", { next });
}

/** A plan without `applications` gets that field. */
export async function openDoor(paths: StatePaths) {
  const before = loadPlan(paths.plan);
  assertOfLab(before, 'applications', 'Your applications');
  const applications = before.applications ?? applicationsFor(before);
  const door = await open(paths, { address: applications.door, port: 443, outside: 8443 });
  if (!before.applications) setInPlan(paths.plan, ['applications'], applications);
  return { door, domain: before.domain, sites: siteNames({ ...before, applications }) };
}
