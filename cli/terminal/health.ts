/** The cluster's health as text. */
import { duration } from '../../base/duration.ts';
import type { Change, Finding, Health, MachineHealth, Part } from '../../cluster/observe/health/model.ts';
import { paint } from '../context.ts';

const GOOD = () => paint('green', '✔');
const BAD = () => paint('red', '✘');
const WARN = () => paint('yellow', '!');
const NONE = () => paint('dim', '·');

const STATES = { answers: 'up', silent: 'unreachable', asking: 'checking', planned: 'not installed' };

export function healthText(health: Health, verbose: boolean): string {
  const { verdict, headline, machines, parts, faults, warnings, at } = health;
  const width = Math.max(...parts.map(({ title }) => title.length));
  const sections = [
    [
      `${health.attention ? WARN() : verdict === 'well' ? GOOD() : verdict === 'unwell' ? BAD() : NONE()} ${paint('bold', headline)}`,
    ],
    faults.flatMap(fault => findingLines(BAD(), fault)),
    warnings.flatMap(warning => findingLines(WARN(), warning)),
    machineTable(machines),
    ...(verbose ? machines.map(details) : []),
    parts.flatMap(part => partLines(part, width, at)),
  ];
  return `${sections.flatMap(lines => (lines.length > 0 ? [lines.join('\n')] : [])).join('\n\n')}\n`;
}

export function changeLine({ at, text, tone }: Change): string {
  const sign = { good: GOOD(), bad: BAD(), moved: paint('cyan', '→') }[tone];
  return `${paint('dim', new Date(at).toLocaleTimeString('en-GB'))} ${sign} ${text}`;
}

/** Ceph and Kubernetes take most of a minute to notice a dead machine. */
const was = (isOld: boolean): string => (isOld ? 'was ' : '');

const COLUMNS: Record<string, (machine: MachineHealth) => string | undefined> = {
  MACHINE: ({ name }) => name,
  ADDRESS: ({ address, hasApiAddress }) => (hasApiAddress ? `${address} +API` : address),
  STATE: ({ state, joining }) => (joining ? 'joining' : STATES[state]),
  ROLES: ({ roles }) => roles.join(','),
  ETCD: ({ state, etcd }) => (state === 'answers' ? etcd : undefined),
  DISKS: ({ state, ceph }) =>
    ceph?.disks[0] &&
    `${was(state === 'silent' && ceph.disks.some(({ up }) => up))}${ceph.disks.filter(({ up }) => up).length}/${ceph.disks.length} up`,
  NODE: ({ state, node }) => node && was(state === 'silent' && node.ready) + node.status,
  PODS: ({ node }) => node && String(node.pods.length),
  TESTS: ({ state, status }) =>
    state === 'answers' && status && !status.isOld
      ? `${status.rows.filter(({ ok }) => ok).length}/${status.rows.length}`
      : undefined,
};

/** A column appears when a machine has something in it. */
function machineTable(machines: MachineHealth[]): string[] {
  const columns = Object.entries(COLUMNS)
    .filter(([, cell]) => machines.some(machine => cell(machine) !== undefined))
    .map(([title, cell]) => [title, ...machines.map(machine => cell(machine) ?? '-')])
    .map(cells => cells.map(cell => cell.padEnd(Math.max(...cells.map(({ length }) => length)))));
  const line = (row: number) =>
    columns
      .map(cells => cells[row])
      .join('  ')
      .trimEnd();
  return [
    paint('dim', `  ${line(0)}`),
    ...machines.map((machine, at) => `${signOf(machine)} ${line(at + 1)}`),
  ];
}

function signOf({ state, joining, status }: MachineHealth): string {
  if (joining || state === 'planned' || state === 'asking') return NONE();
  if (state === 'silent') return BAD();
  if (status?.isOld) return NONE();
  return status?.rows.some(({ ok }) => !ok) ? BAD() : GOOD();
}

function details({ name, versions, status, node }: MachineHealth): string[] {
  const programs = Object.entries(versions).map(entry => entry.join(' '));
  const lines = [
    ...(programs.length > 0 ? [`  ${programs.join(', ')}`] : []),
    ...(status?.rows ?? []).map(({ ok, name, text }) =>
      status?.isOld
        ? `  ${NONE()} ${name.padEnd(12)} was ${ok ? 'ok' : 'BAD'}${text && `: ${text}`}`
        : `  ${ok ? GOOD() : BAD()} ${name.padEnd(12)} ${text}`,
    ),
    ...(node?.pods ?? []).map(pod => `  ${NONE()} pod ${pod.namespace}/${pod.name} ${pod.status}`),
  ];
  return lines.length > 0 ? [paint('bold', name), ...lines] : [];
}

function partLines({ title, state, lines, chapter, asOf }: Part, width: number, now: number): string[] {
  if (state === 'later') return [paint('dim', `· ${title.padEnd(width)}  comes with “${chapter.title}”`)];
  const sign = { ok: GOOD(), attention: WARN(), asking: NONE() }[state];
  const age = asOf === undefined ? [] : [paint('dim', `The last response came ${duration(now - asOf)} ago.`)];
  return [...lines, ...age].map((line, at) =>
    at === 0 ? `${sign} ${title.padEnd(width)}  ${line}` : `${' '.repeat(width + 4)}${line}`,
  );
}

const findingLines = (sign: string, { text, next, cure }: Finding): string[] => [
  `${sign} ${text}`,
  `  → ${next}`,
  paint('dim', `    In the book: ${cure.title} (/${cure.path})`),
];
