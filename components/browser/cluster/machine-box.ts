/** One machine in the drawing: its cable, its buttons, and a line for each part that the book has put on it. */
import type { LabSwitch, MachineHealth, PartId, Pod } from '../../../runner/protocol/messages.ts';
import { h } from '../dom.ts';
import { icon } from '../icons.ts';
import { age } from './times.ts';

const MOST_PODS = 12;

export interface Look {
  now: number;
  api: string;
  canPress: boolean;
  isTile: boolean;
  /** Whether what is known about this part is old. */
  isOld(part: PartId): boolean;
}

type Tone = 'good' | 'bad' | 'lead' | 'plain' | 'old';

export function machineBox(machine: MachineHealth, look: Look & { isOpen: boolean }): HTMLElement {
  const { name, address, roles, state, lab, hasApiAddress, heardAt, node } = machine;
  const { words, tone } = conditionOf(machine);
  const toggle = { type: 'button', 'data-machine': name, 'aria-expanded': String(look.isOpen) };
  const layers = layersOf(machine, look);
  const box = h(
    'div',
    { class: 'cluster-box' },
    h('h3', {}, h('button', { ...toggle, title: 'Details' }, name)),
    h('p', { class: 'cluster-condition', 'data-tone': tone }, icon(SHAPES[tone]), words),
    !look.isTile && h('p', { class: 'cluster-address' }, address),
    !look.isTile && h('p', { class: 'cluster-roles' }, roles.join(' · ')),
    !look.isTile && switches(machine, look),
    layers.length > 0 && h('dl', { class: 'cluster-layers' }, ...layers),
    !look.isTile && node && pods(node.pods, !node.ready || state === 'silent' || look.isOld('kubernetes')),
    !look.isTile &&
      heardAt !== undefined &&
      h('p', { class: 'cluster-heard' }, `Last response ${age(look.now - heardAt)}`),
    !look.isTile && h('p', { class: 'cluster-versions' }, versionsOf(machine)),
  );
  const badge = hasApiAddress && h('span', { class: 'cluster-api' }, 'API', h('span', {}, ` ${look.api}`));
  const data = { 'data-key': name, 'data-state': state, 'data-tone': tone, 'data-cable': lab?.cable };
  return h(
    'div',
    { class: 'cluster-machine', role: 'group', 'aria-label': name, ...data },
    h('p', { class: 'cluster-cable' }, badge),
    box,
  );
}

const SHAPES = { good: 'done', bad: 'failed', plain: 'todo' } as const;

function conditionOf({ state, joining, lab, status }: MachineHealth): {
  words: string;
  tone: keyof typeof SHAPES;
} {
  if (joining) return { words: 'joining', tone: 'plain' };
  if (state === 'planned') return { words: 'not installed', tone: 'plain' };
  if (state === 'asking') return { words: 'checking', tone: 'plain' };
  if (state === 'answers')
    return status?.rows.some(({ ok }) => !ok)
      ? { words: 'unhealthy', tone: 'bad' }
      : { words: 'up', tone: 'good' };
  if (lab && lab.power !== 'on') return { words: lab.power, tone: 'bad' };
  return { words: lab?.cable === 'out' ? 'cable out' : 'unreachable', tone: 'bad' };
}

/** The two buttons of a lab machine. A machine that isn't installed is left to the step that installs it. */
export function switches({ name, lab, state }: MachineHealth, { canPress }: Look): HTMLElement | undefined {
  if (!lab || !canPress || state === 'planned') return undefined;
  const button = (action: LabSwitch, label: string) =>
    h('button', { type: 'button', class: 'kfs-button', 'data-machine': name, 'data-action': action }, label);
  const power = {
    on: button('cut', 'Cut power'),
    off: button('on', 'Switch on'),
    frozen: button('thaw', 'Thaw'),
  };
  const cable = lab.cable === 'in' ? button('unplug', 'Pull cable') : button('plug', 'Plug in');
  return h('p', { class: 'cluster-switches' }, power[lab.power], cable);
}

/** A silent machine's own words are old. Ceph's and the API's words about it aren't. */
function layersOf(
  { state, etcd, ceph, node, status }: MachineHealth,
  { isOld, isTile }: Look,
): HTMLElement[] {
  const isSilent = state === 'silent';
  const etcdTone = etcd === 'leader' ? 'lead' : etcd === 'stopped' || etcd === 'no leader' ? 'bad' : 'plain';
  const judged = (part: PartId, isGood: boolean): Tone => (isOld(part) ? 'old' : isGood ? 'plain' : 'bad');
  const up = ceph?.disks.filter(disk => disk.up).length ?? 0;
  const passed = status?.rows.filter(({ ok }) => ok).length ?? 0;
  const layers: [string, string | undefined, Tone][] = [
    ['etcd', etcd && (isSilent ? `was ${etcd}` : etcd), isSilent ? 'old' : etcdTone],
    ['Monitor', ceph?.monitor, judged('ceph', ceph?.monitor === 'in quorum')],
    [
      'Disks',
      ceph?.disks[0] && `${up} of ${ceph.disks.length} up`,
      judged('ceph', up === ceph?.disks.length),
    ],
    [
      'Tests',
      status && `${passed} of ${status.rows.length}`,
      isSilent ? 'old' : passed === status?.rows.length ? 'plain' : 'bad',
    ],
    ['Node', node?.status, judged('kubernetes', node?.ready === true)],
    ['Pods', node && String(node.pods.length), judged('kubernetes', true)],
  ];
  // A tile has room only for what stands out.
  const fits = (name: string, tone: Tone) => !isTile || name === 'Pods' || tone === 'bad' || tone === 'lead';
  return layers.flatMap(([name, value, tone]) =>
    value && fits(name, tone) ? [layer(name, value, tone)] : [],
  );
}

/** A new value is a new element, so that it lights up. */
const layer = (name: string, value: string, tone: Tone) =>
  h('div', { 'data-key': name }, h('dt', {}, name), h('dd', { 'data-key': value, 'data-tone': tone }, value));

function pods(all: Pod[], areInDoubt: boolean): HTMLElement | undefined {
  if (all.length === 0) return undefined;
  const shown = all.length > MOST_PODS ? all.slice(0, MOST_PODS - 1) : all;
  const items = shown.map(({ namespace, name, status, ready }) =>
    h(
      'li',
      {
        'data-key': `${namespace}/${name}`,
        'data-ready': ready && !areInDoubt,
        title: `${namespace}/${name}: ${status}`,
      },
      h('span', {}, name),
      !ready && h('small', {}, status === 'Running' ? 'not ready' : status),
    ),
  );
  const more = all.length - shown.length;
  return h(
    'ul',
    { class: 'cluster-pods', 'aria-label': 'Pods' },
    ...items,
    more > 0 && h('li', { class: 'cluster-more' }, `+${more}`),
  );
}

export const versionsOf = ({ versions }: MachineHealth): string =>
  Object.entries(versions)
    .map(entry => entry.join('\u00a0'))
    .join(', ');
