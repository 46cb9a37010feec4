/** Reservations: each is in the subnet, and shares nothing with a machine or with another one. */
import { contains, formatRange, parseAddress, parseRange } from './addresses.ts';
import { holders } from './holders.ts';
import type { Rule } from './rule.ts';

const FIELDS = { name: 'name', mac: 'MAC address', address: 'address' } as const;

const usable: Rule = draft => {
  const subnet = parseRange(draft.network?.subnet);
  return (draft.network?.reservations ?? []).flatMap((reservation, index) => {
    const address = parseAddress(reservation?.address);
    if (!subnet || address === undefined) return [];
    const path = ['network', 'reservations', index, 'address'];
    const next = `choose a free address between the first and the last of ${formatRange(subnet)}`;
    const has = `the reservation has ${reservation?.address}`;
    if (!contains(subnet, address) || address === subnet.first || address === subnet.last)
      return [{ path, what: `${has}, which no device in the subnet can have`, next }];
    if (reservation?.address === draft.network?.workstation) return [];
    const holder = holders(draft).find(one => !one.machine && one.address === address);
    return holder ? [{ path, what: `${has}, which is the address of ${holder.words}`, next }] : [];
  });
};

const unique: Rule = draft => {
  const reservations = draft.network?.reservations ?? [];
  return reservations.flatMap((reservation, index) => {
    const others = [...(draft.machines ?? []), ...reservations.slice(0, index)];
    return (['name', 'mac', 'address'] as const).flatMap(field => {
      const value = reservation?.[field];
      const other = value === undefined ? undefined : others.find(one => one?.[field] === value);
      if (!other) return [];
      const what = `the reservation has the ${FIELDS[field]} ${value}, and so has ${other.name ?? 'another entry'}`;
      const next = `give each device its own ${FIELDS[field]} (the plan's machines need no reservation)`;
      return [{ path: ['network', 'reservations', index, field], what, next }];
    });
  });
};

export const reservationRules: Rule[] = [usable, unique];
