/** One machine in the drawing: its cable, its buttons, a line for each of its parts, and its details. */
import type { ComponentChildren } from 'preact';
import type { LabSwitch, Pod } from '../../../cluster/services/messages.ts';
import { Icon } from '../icon.tsx';
import { Button, Facts } from '../ui.tsx';
import type { MachineView } from './machine-view.ts';
import { age } from './times.ts';

const SHAPES = { good: 'done', bad: 'failed', plain: 'todo' } as const;

export interface Look {
  now: number;
  api: string;
  isTile: boolean;
  mostPods: number;
  /** A recording has neither. */
  press?(machine: string, action: LabSwitch): unknown;
  showPod?(pod: Pod): void;
}
type Props = { machine: MachineView; look: Look };

export function MachineBox({ machine, look, isOpen, toggle }: Props & { isOpen: boolean; toggle(): void }) {
  const { name, address, roles, state, lab, hasApiAddress, heardAt, words, tone, pods } = machine;
  const { isTile, now, mostPods } = look;
  // A tile has room only for what stands out.
  const layers = machine.layers.filter(
    each => !isTile || each.name === 'Pods' || ['bad', 'lead'].includes(each.tone),
  );
  const shown = pods.length > mostPods ? pods.slice(0, mostPods - 1) : pods;
  return (
    <div
      class="cluster-machine"
      role="group"
      aria-label={name}
      data-state={state}
      data-tone={tone}
      data-cable={lab?.cable}
    >
      <p class="cluster-cable">
        {hasApiAddress && (
          <span class="cluster-api">
            API<span> {look.api}</span>
          </span>
        )}
      </p>
      <div class="cluster-box">
        <h3>
          <Button class="" title="Details" aria-expanded={isOpen} act={toggle}>
            {name}
          </Button>
        </h3>
        <p class="cluster-condition" data-tone={tone}>
          <Icon name={SHAPES[tone]} />
          {words}
        </p>
        {!isTile && [
          <p class="cluster-address">{address}</p>,
          <p class="cluster-roles">{roles.join(' · ')}</p>,
          <Switches machine={machine} look={look} />,
        ]}
        <dl class="cluster-layers" hidden={layers.length === 0}>
          {layers.map(({ name, value, tone, at }) => (
            <div key={name}>
              <dt>
                {name}
                {at !== undefined && !isTile && <small> {age(now - at)}</small>}
              </dt>
              <dd key={value} data-tone={tone}>
                {value}
              </dd>
            </div>
          ))}
        </dl>
        {!isTile && [
          <ul class="cluster-pods" aria-label="Pods" hidden={pods.length === 0}>
            {shown.map(pod => (
              <li
                key={`${pod.namespace}/${pod.name}`}
                data-pod={pod.tone}
                title={`${pod.namespace}/${pod.name}: ${pod.words}`}
              >
                <span>{podName(pod, look)}</span>
                {pod.tone === 'bad' && <small>{pod.words}</small>}
              </li>
            ))}
            {pods.length > shown.length && <li class="cluster-more">+{pods.length - shown.length}</li>}
          </ul>,
          heardAt !== undefined && <p class="cluster-heard">Last response {age(now - heardAt)}</p>,
          <p class="cluster-versions">{versionsOf(machine)}</p>,
        ]}
      </div>
    </div>
  );
}

const podName = (pod: Pod, { showPod }: Look) =>
  showPod ? (
    <Button class="cluster-pod-name" act={() => showPod(pod)}>
      {pod.name}
    </Button>
  ) : (
    pod.name
  );

const versionsOf = ({ versions }: MachineView): string =>
  Object.entries(versions)
    .map(entry => entry.join('\u00a0'))
    .join(', ');

const POWER = { on: ['cut', 'Cut power'], off: ['on', 'Switch on'], frozen: ['thaw', 'Thaw'] } as const;
const CABLE = { in: ['unplug', 'Pull cable'], out: ['plug', 'Plug in'] } as const;

/** The two buttons of a lab machine. A machine that isn't installed is left to the step that installs it. */
function Switches({ machine: { name, lab, state }, look: { press } }: Props) {
  if (!lab || !press || state === 'planned') return null;
  return (
    <p class="cluster-switches">
      {[POWER[lab.power], CABLE[lab.cable]].map(([action, label]) => (
        <Button act={() => press(name, action)}>{label}</Button>
      ))}
    </p>
  );
}

/** Everything that is known about one machine. It opens below the machine's row. */
export function MachineDetails({ machine, look }: Props) {
  const { name, address, roles, ceph, layers, tests, pods } = machine;
  const aged = (at: number | undefined) => (at === undefined ? '' : `, ${age(look.now - at)}`);
  const facts = {
    Address: address,
    Roles: roles.join(', '),
    Versions: versionsOf(machine),
    ...Object.fromEntries(layers.map(({ name, value, at }) => [name, value + aged(at)])),
    'Disks that are down': ceph?.disks.flatMap(disk => (disk.up ? [] : disk.name)).join(', '),
  };
  const table = (
    caption: string,
    head: string[],
    rows: { first: ComponentChildren; words: string; tone: string; last: string }[],
  ) =>
    rows.length > 0 && (
      <table>
        <caption>{caption}</caption>
        <thead>
          <tr>
            {head.map(title => (
              <th scope="col">{title}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ first, words, tone, last }) => (
            <tr>
              <th scope="row">{first}</th>
              <td data-tone={tone}>{words}</td>
              <td>{last}</td>
            </tr>
          ))}
        </tbody>
      </table>
    );
  return (
    <section class="cluster-details" aria-label={`Details of ${name}`}>
      {look.isTile && <Switches machine={machine} look={look} />}
      <Facts of={facts} />
      {table(
        `kfs-status on ${name}`,
        ['Test', 'Result', 'Report'],
        tests.map(test => ({ ...test, first: test.name, last: test.text })),
      )}
      {table(
        `Pods on ${name}`,
        ['Pod', 'Status', 'Namespace'],
        pods.map(pod => ({ ...pod, first: podName(pod, look), last: pod.namespace })),
      )}
    </section>
  );
}
