/** Everything that is known about one machine. It opens below the machine's row. */
import type { MachineHealth } from '../../../runner/protocol/messages.ts';
import { h } from '../dom.ts';
import { type Look, switches, versionsOf } from './machine-box.ts';
import { age } from './times.ts';

export function machineDetails(machine: MachineHealth, look: Look): HTMLElement {
  const { name, address, roles, heardAt, ceph, status, node } = machine;
  const facts = {
    Address: address,
    Roles: roles.join(', '),
    Versions: versionsOf(machine),
    'Last response': heardAt !== undefined && age(look.now - heardAt),
    'Ceph’s monitor': ceph?.monitor,
    'Ceph’s disks': ceph?.disks.map(disk => `${disk.name} is ${disk.up ? 'up' : 'down'}`).join(', '),
    Node: node?.status,
  };
  const terms = Object.entries(facts).flatMap(([term, value]) =>
    value ? [h('dt', {}, term), h('dd', {}, value)] : [],
  );
  const tests = status?.rows.map(({ name, ok, text }) => row(name, ok ? 'ok' : 'BAD', ok, text)) ?? [];
  const pods = node?.pods.map(pod => row(pod.name, pod.status, pod.ready, pod.namespace)) ?? [];
  return h(
    'section',
    { class: 'cluster-details', 'data-key': name, 'aria-label': `Details of ${name}` },
    look.isTile && switches(machine, look),
    h('dl', { class: 'kfs-facts' }, ...terms),
    status &&
      table(`kfs-status on ${name}, ${age(look.now - status.at)}`, ['Test', 'Result', 'Report'], tests),
    pods.length > 0 && table(`Pods on ${name}`, ['Pod', 'Status', 'Namespace'], pods),
  );
}

const row = (name: string, word: string, isGood: boolean, text: string) =>
  h(
    'tr',
    {},
    h('th', { scope: 'row' }, name),
    h('td', { 'data-tone': isGood ? 'good' : 'bad' }, word),
    h('td', {}, text),
  );

const table = (caption: string, head: string[], rows: HTMLElement[]) =>
  h(
    'table',
    {},
    h('caption', {}, caption),
    h('thead', {}, h('tr', {}, ...head.map(title => h('th', { scope: 'col' }, title)))),
    h('tbody', {}, ...rows),
  );
