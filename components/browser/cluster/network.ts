/** The network as a line, with each machine hanging from it by its cable. */
import type { Health, PartId } from '../../../runner/protocol/messages.ts';
import { h } from '../dom.ts';
import { machineBox } from './machine-box.ts';
import { machineDetails } from './machine-details.ts';

/** Beyond this, a machine is a small tile, and its buttons are among its details. */
const MOST_BOXES = 6;

interface Drawing {
  now: number;
  open: string | undefined;
  canPress: boolean;
}

export function network(health: Health, { now, open, canPress }: Drawing): HTMLElement {
  const { name, network, machines, parts } = health;
  const isTile = machines.length > MOST_BOXES;
  const isOld = (id: PartId) => parts.some(part => part.id === id && part.asOf !== undefined);
  const look = { now, canPress, isTile, isOld, api: network.api };
  const items = machines.flatMap(machine => [
    machineBox(machine, { ...look, isOpen: machine.name === open }),
    ...(machine.name === open ? [machineDetails(machine, look)] : []),
  ]);
  return h(
    'section',
    { class: 'cluster-network', 'aria-label': 'Machines', 'data-tiles': isTile },
    h(
      'h2',
      { class: 'cluster-router' },
      h('strong', {}, name),
      ` ${network.subnet} · router ${network.router}`,
    ),
    h('div', { class: 'cluster-machines' }, ...items),
  );
}
