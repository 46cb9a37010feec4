/** All that the engine knows about the machines on which a book runs. Without Node. */

export interface Host {
  name: string;
  address: string;
  roles: string[];
  /** `lab` for a virtual machine that a program can switch on and off. */
  power?: 'manual' | 'lab';
}

/** A plan may have further fields, for its own rules and for the conditions of steps. */
export interface Plan {
  name: string;
  /** In order: `on="first"` is the first one. */
  machines: Host[];
  /** The fields that say `none`. */
  declined?: string[];
}

/**
 * Contents whose change makes fewer steps stale than any other change.
 *
 * - `location`: where the runner has its files, or who serves the mirror. No step becomes stale.
 * - `build`: the version or build of a program. Only the steps that use the variable do, not those that build on them.
 * - `count`: a number that follows from how many machines there are. As for `build`.
 * - `sites`: the web sites, or their namespaces. As for `build`.
 * - `machines`: a list of machines. As for `build`, if machines were only added or only removed.
 */
export type Contents = 'location' | 'build' | 'count' | 'sites' | 'machines';

/** Whether such a variable changes when machines join or leave. */
export const followsMachines = (contents: Contents | undefined): boolean =>
  contents === 'machines' || contents === 'count';

/** Those of the fields that the plan neither has nor declines with `none`. */
export const undecidedOf = <Field extends string>(
  plan: Pick<Plan, 'declined'>,
  fields: readonly Field[],
): Field[] => fields.filter(name => Reflect.get(plan, name) === undefined && !plan.declined?.includes(name));

/** Whether every machine is the lab's, so that nothing on them is worth keeping. */
export const ofLab = (plan: Pick<Plan, 'machines'> | null): boolean =>
  plan !== null && plan.machines.length > 0 && plan.machines.every(({ power }) => power === 'lab');

/**
 * Names of the machines that a place stands for. `workstation` is `['workstation']`; `first` the first
 * machine; `new` all but the first; `all` all; a role, those that hold it; `new etcd` those of the new ones.
 */
export function subjectsOf({ machines }: Pick<Plan, 'machines'>, place: string): string[] {
  if (place.startsWith('new ')) return subjectsOf({ machines: machines.slice(1) }, place.slice(4));
  if (place === 'workstation') return ['workstation'];
  const names = machines.map(({ name }) => name);
  if (place === 'first') return names.slice(0, 1);
  if (place === 'new') return names.slice(1);
  if (place === 'all') return names;
  return machines.filter(({ roles }) => roles.includes(place)).map(({ name }) => name);
}
