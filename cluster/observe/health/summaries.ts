/** Each part of the cluster in a few sentences. The first sentence is the one that matters most. */

import { count, formatSize, listed, longAgo } from '../../../base/words.ts';
import { STEPS } from '../../known-steps.ts';
import { isClean } from './ceph.ts';
import type { MachineHealth, Part } from './model.ts';
import { isCurrent, type Reading } from './reading.ts';
import { missingReserves } from './reserve.ts';
import type { Seen } from './seen.ts';
import { newestSnapshot } from './workstation.ts';

/** An answer about the whole cluster is renewed well within this time, unless something is wrong. */
const FRESH_MS = 20_000;

interface Summary extends Pick<Part, 'state' | 'lines' | 'asOf'> {
  /** It has shown a sign of life, whatever the journal says. */
  exists: boolean;
}
export type Summarize = (seen: Seen, machines: MachineHealth[]) => Summary;

const summary = (exists: boolean, isWell: boolean, lines: (string | false | undefined)[]): Summary => ({
  exists,
  state: isWell ? 'ok' : 'attention',
  lines: lines.filter(line => typeof line === 'string'),
});
const ASKING: Summary = { exists: false, state: 'asking', lines: ['Waiting for a response.'] };
const names = (list: { name: string }[]) => listed(list.map(({ name }) => name));
const inState = (list: MachineHealth[], ...states: MachineHealth['state'][]) =>
  list.filter(({ state }) => states.includes(state));
/** Kubernetes and Ceph take most of a minute to notice a dead machine. */
const isSilent = (list: MachineHealth[], name: string | undefined) =>
  inState(list, 'silent').some(machine => machine.name === name);
const having = (list: MachineHealth[], role: string) => list.filter(({ roles }) => roles.includes(role));

export const machines: Summarize = (seen, all) => {
  if (inState(all, 'asking').length > 0) return ASKING;
  const [up, installed] = [inState(all, 'answers'), inState(all, 'answers', 'silent')];
  const joining = all.filter(machine => machine.joining);
  const planned = inState(all, 'planned').filter(machine => !machine.joining);
  const untested = up.filter(({ status }) => !status).length === up.length && up.length > 0;
  const missing = missingReserves(seen, all);
  return summary(installed.length + joining.length > 0, up.length === installed.length, [
    `${up.length} of ${count(installed.length, 'machine')} up.`,
    joining.length > 0 && `Joining: ${names(joining)}.`,
    planned.length > 0 && `Not installed yet: ${names(planned)}.`,
    untested && 'No results of kfs-status yet.',
    missing.length > 0
      ? `You can’t lose a machine now: ${missing.join('; ')}.`
      : 'You can lose one machine now.',
  ]);
};

export const address: Summarize = ({ plan }, all) => {
  const holders = all.filter(({ hasApiAddress }) => hasApiAddress);
  if (holders.length === 0 && inState(having(all, 'control'), 'asking').length > 0) return ASKING;
  const who = holders.length === 0 ? 'No reachable machine' : names(holders);
  const isMoved = holders.some(({ address }) => address !== plan.api.address);
  return summary(isMoved, holders.length === 1, [
    `${who} ${holders.length > 1 ? 'have' : 'has'} the virtual IP ${plan.api.address}.`,
    `Clients know it as ${plan.api.name}.`,
  ]);
};

export const etcd: Summarize = (_seen, all) => {
  const candidates = having(all, 'etcd');
  if (inState(candidates, 'asking').length > 0) return ASKING;
  const members = candidates.filter(({ etcd, state, joining }) => etcd || (state === 'silent' && !joining));
  const running = inState(members, 'answers').filter(({ etcd }) => etcd !== 'stopped');
  const leaders = running.filter(({ etcd }) => etcd === 'leader');
  const needed = Math.floor(members.filter(({ etcd }) => etcd !== 'learner').length / 2) + 1;
  const isWhole = running.length === members.length && running.every(({ etcd }) => etcd !== 'no leader');
  const headcount = `${running.length} of ${count(members.length, 'member')} up, and a write needs ${needed}.`;
  const leader = leaders.length === 1 ? `${names(leaders)} is the leader.` : 'No leader is known.';
  return summary(
    members.some(({ etcd }) => etcd),
    leaders.length === 1 && isWhole,
    leaders.length === 1 ? [headcount, leader] : [leader, headcount],
  );
};

export const ceph: Summarize = (seen, all) =>
  ofReading(seen, seen.ceph, having(all, 'etcd'), 'No monitor responds.', value => {
    const { health, checks, disks, monitors, quorum, copies, groups, space, versions } = value;
    const up = disks.filter(disk => disk.up).length;
    const total = groups.reduce((sum, group) => sum + group.count, 0);
    const clean = groups.filter(isClean);
    const whole = clean.reduce((sum, group) => sum + group.count, 0);
    const kept =
      copies.length === 1 ? count(copies[0]!, 'replica') : `${copies[0]} to ${copies.at(-1)} replicas`;
    const trash = inState(all, 'answers')
      .flatMap(({ status }) => status?.rows ?? [])
      .find(({ name, text }) => name === 'trash' && /^\d/.test(text));
    const unnoticed =
      health === 'HEALTH_OK' &&
      [...quorum, ...disks.map(disk => disk.machine)].find(name => isSilent(all, name));
    return summary(true, health === 'HEALTH_OK' && !unnoticed, [
      unnoticed && `Ceph still counts on ${unnoticed}, which doesn’t respond.`,
      checks.length > 0 ? `${health}: ${checks.slice(0, 3).join('; ')}.` : `${health}.`,
      `${disks.length > 0 ? `${up} of ${count(disks.length, 'disk')} up` : 'No disk yet'}, ${quorum.length} of ${count(monitors.length, 'monitor')} in quorum.`,
      copies.length > 0 && `Pools keep ${kept}. ${whole} of ${count(total, 'placement group')} are clean.`,
      space.total > 0 && `${formatSize(space.used)} of ${formatSize(space.total)} used.`,
      trash && `Trash: ${trash.text}.`,
      versions.length > 0 && `Version ${listed(versions)}.`,
    ]);
  });

export const kubernetes: Summarize = (seen, all) =>
  ofReading(seen, seen.kubernetes, having(all, 'control'), 'No API server responds.', ({ nodes, pods }) => {
    const unheard = all.filter(({ node }) => node?.isOld);
    if (unheard.length > 0)
      return { exists: true, state: 'asking', lines: [`Waiting for a new report from ${names(unheard)}.`] };
    const ready = nodes.filter(node => node.ready && !isSilent(all, node.name)).map(({ name }) => name);
    const working = pods.filter(pod => pod.ready && !pod.problem && ready.includes(pod.node ?? ''));
    const waiting = pods.filter(({ node }) => !node).length;
    return summary(true, ready.length === nodes.length && working.length === pods.length, [
      nodes.length > 0
        ? `${ready.length} of ${count(nodes.length, 'node')} ready.`
        : 'The API is up, and there is no node yet.',
      pods.length > 0 && `${working.length} of ${count(pods.length, 'pod')} ready.`,
      waiting > 0 && `${count(waiting, 'pod waits', 'pods wait')} for a node.`,
    ]);
  });

/** The last answer stays, with its age, while no new one comes. One from before a failure says nothing about now. */
function ofReading<T>(
  { now, machines }: Seen,
  { value, at = 0, problem }: Reading<T>,
  sources: MachineHealth[],
  missing: string,
  say: (value: T) => Summary,
): Summary {
  const isCutOff = problem !== undefined || inState(sources, 'answers', 'asking').length === 0;
  if (value === undefined) return isCutOff ? summary(false, false, [missing]) : ASKING;
  const said = say(value);
  if (isCutOff) return { ...summary(true, false, [missing]), asOf: at };
  const isFromBefore = sources.some(({ name }) => at < (machines.get(name)?.backAt ?? 0));
  if (isFromBefore) return { ...ASKING, exists: true, asOf: at };
  if (said.state === 'ok' && !isCurrent({ at }, now)) return { ...said, state: 'asking', asOf: at };
  return now - at > FRESH_MS ? { ...said, asOf: at } : said;
}

export const certificates: Summarize = ({ workstation: { certificates } }) => {
  const next = certificates.find(({ problem }) => !problem);
  const days = count(Math.abs(next?.daysLeft ?? 0), 'day');
  return summary(certificates.length > 0, next !== undefined && certificates.every(({ due }) => !due), [
    !next && 'The workstation has no certificate.',
    next &&
      (next.daysLeft < 0
        ? `One expired ${days} ago:`
        : `The next of ${certificates.length} expires in ${days}:`),
    next?.file,
  ]);
};

export const backups: Summarize = ({ now, workstation: { keysBackup, snapshotAt, built } }, all) => {
  const rows = all.flatMap(({ status }) => status?.rows.filter(({ name }) => name === 'snapshots') ?? []);
  const newest = newestSnapshot(rows.map(({ text }) => text));
  const nightly = inState(all, 'answers').flatMap(
    ({ status }) => status?.rows.filter(({ name }) => ['backup', 'unsaved'].includes(name)) ?? [],
  );
  // A machine without the keys passes the test, and names no age.
  const last = nightly.find(({ ok }) => !ok) ?? nightly.find(({ text }) => /hours old$/.test(text));
  const areVolumesSafe = last?.ok ?? !built.has(STEPS.health.volumes);
  const unreported = built.has(STEPS.health.backups)
    ? 'No machine has reported the backup of your volumes.'
    : 'No backup of your volumes is known. See the chapter Backups.';
  return summary(
    keysBackup !== undefined,
    areVolumesSafe && keysBackup?.complete === true && rows.every(({ ok }) => ok),
    [
      last ? `Backup of the volumes: ${last.text}.` : !areVolumesSafe && unreported,
      newest !== undefined && `Last etcd snapshot: ${longAgo(newest, now)}.`,
      newest === undefined && rows.length > 0 && 'No recent etcd snapshot.',
      snapshotAt !== undefined && `The one on the workstation is from ${longAgo(snapshotAt, now)}.`,
      keysBackup ? `Last backup of the keys: ${longAgo(keysBackup.at, now)}.` : 'No backup of the keys.',
    ],
  );
};
