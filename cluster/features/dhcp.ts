/** The cluster as the network's DHCP server: the plan's fields `network.devices` and `network.reservations`. */

import { z } from 'zod';
import { contains, formatRange, parseAddress, parseRange, parseSpan } from '../plan/addresses.ts';
import { type Feature, variable } from '../plan/feature.ts';
import { address, label, mac, span } from '../plan/fields.ts';
import { holders } from '../plan/holders.ts';
import type { Rule } from '../plan/rule.ts';

const reservation = z.strictObject({
  name: label.describe("The device's name on your network, a DNS label."),
  mac: mac.describe("The MAC address of the device's network card."),
  address: address.describe('The address that the device always gets.'),
});

export const dhcpFields = {
  devices: span
    .optional()
    .describe(
      'Addresses for all other devices on your network, such as `192.168.1.100-192.168.1.199`. With this field, the cluster assigns addresses in place of your router, as the appendix about DHCP describes.',
    ),
  reservations: z
    .array(reservation)
    .optional()
    .describe(
      'Devices that always get the same address while the cluster assigns addresses: your workstation, and every other device with a static lease in your router.',
    ),
};

/** A device that gets a machine's address would cut it off. */
const devicesApart: Rule = draft => {
  const text = draft.network?.devices;
  const [span, subnet] = [parseSpan(text), parseRange(draft.network?.subnet)];
  if (!span || !subnet) return [];
  const path = ['network', 'devices'];
  if (span.first <= subnet.first || span.last >= subnet.last) {
    const next = `choose addresses between the first and the last of ${formatRange(subnet)}`;
    return [{ path, what: `the range for other devices, ${text}, isn't inside the subnet`, next }];
  }
  const taken = holders(draft).find(({ address }) => address >= span.first && address <= span.last);
  if (!taken) return [];
  const what = `the range for other devices, ${text}, contains the address of ${taken.words}`;
  return [{ path, what, next: `give ${taken.words} an address outside the range, or change the range` }];
};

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

export const dhcpFeature: Feature = {
  field: 'network.devices',
  advice: {
    cluster: "a cluster that assigns the network's addresses",
    next: 'add `network.devices` to the plan',
    lines: 'network:\n  devices: 192.168.1.100-192.168.1.199\n',
  },
  rules: [devicesApart, usable, unique],
  variables: [
    variable(
      'KFS_DEVICES',
      'the first and the last address for other devices, separated by a comma; empty while your router assigns them',
      plan => (plan.network.devices ?? '').replace('-', ','),
    ),
    variable(
      'KFS_DEVICES_DNS',
      "the DNS servers for other devices, separated by commas: the API's virtual IP, then those of the plan",
      plan => [plan.api.address, ...plan.network.dns].join(','),
    ),
    variable(
      'KFS_RESERVATIONS',
      'other devices with a fixed address, a list: MAC address, address, and name, separated by commas',
      plan => (plan.network.reservations ?? []).map(one => `${one.mac},${one.address},${one.name}`).join(' '),
    ),
  ],
};
