/** Draws one moment of a cluster, live or recorded: first what is wrong, then the machines on their network. */
import { Fragment } from 'preact';
import { useState } from 'preact/hooks';
import type { Health, PodName } from '../../../cluster/services/messages.ts';
import { Icon } from '../icon.tsx';
import { type Look, MachineBox, MachineDetails } from './machine.tsx';
import { machineView } from './machine-view.ts';
import { Changes, Findings, Parts, PodPanel } from './panels.tsx';
import { age, minutes } from './times.ts';

const ICONS = {
  well: 'done',
  attention: 'drifted',
  unwell: 'failed',
  asking: 'running',
  empty: 'todo',
  old: 'stale',
} as const;
/** Beyond this, a machine is a small tile, and its buttons are among its details. */
const MOST_BOXES = 6;

interface Props extends Pick<Look, 'press'> {
  health: Health;
  base: string;
  /** How old the whole picture is, if that's worth saying. */
  ageMs?: number;
  /** A recording counts its times from here. */
  startedAt?: number;
}

export function ClusterView({ health, base, press, ageMs = 0, startedAt }: Props) {
  const [open, setOpen] = useState<string>();
  const [pod, setPod] = useState<PodName>();
  const { name, network, machines } = health;
  const now = health.at + ageMs;
  const verdict =
    ageMs > 0 ? 'old' : health.verdict === 'well' && health.attention ? 'attention' : health.verdict;
  const clock = (at: number) =>
    startedAt === undefined ? new Date(at).toLocaleTimeString() : minutes(at - startedAt);
  const isTile = machines.length > MOST_BOXES;
  const look = {
    now,
    api: network.api,
    isTile,
    mostPods: machines.length === 1 ? 30 : 12,
    press,
    showPod: press && setPod,
  };
  return (
    <div class="cluster-view" data-old={ageMs > 0 || undefined}>
      <div class="cluster-top">
        <p class="cluster-verdict" data-verdict={verdict}>
          <Icon name={ICONS[verdict]} />
          <span role={press && 'status'}>{health.headline}</span>
          {ageMs > 0 && <strong>That was {age(ageMs)}.</strong>}
        </p>
        <Findings health={health} base={base} showPod={look.showPod} />
      </div>
      <section class="cluster-network" aria-label="Machines" data-tiles={isTile || undefined}>
        <h2 class="cluster-router">
          <strong>{name}</strong> {network.subnet} · router {network.router}
        </h2>
        <div class="cluster-machines" data-count={machines.length}>
          {machines
            .map(each => machineView(each, health))
            .map(machine => (
              <Fragment key={machine.name}>
                <MachineBox
                  {...{ machine, look }}
                  isOpen={machine.name === open}
                  toggle={() => setOpen(machine.name === open ? undefined : machine.name)}
                />
                {machine.name === open && <MachineDetails machine={machine} look={look} />}
              </Fragment>
            ))}
        </div>
      </section>
      <Changes health={health} clock={clock} />
      <Parts health={health} base={base} now={now} />
      {pod && <PodPanel namespace={pod.namespace} name={pod.name} close={() => setPod(undefined)} />}
    </div>
  );
}
