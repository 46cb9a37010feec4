/** What the terminal and the page say about a machine and its items. Every text from here is safe to print. */
import { count, formatSize } from '../../../../base/words.ts';
import {
  type ExplainedMachine,
  type FileItem,
  findingsOf,
  type Item,
  isAccountedFor,
  type Origin,
  standingOf,
} from './model.ts';

/** Writes out control characters, and those that are invisible or reverse the text. */
export const printable = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu, character => {
    const code = character.codePointAt(0)!.toString(16);
    return code.length <= 2 ? `\\x${code.padStart(2, '0')}` : `\\u{${code}}`;
  });

export interface Value {
  text: string;
  /** The name of another item. */
  item?: string;
  href?: string;
}

export interface Fact {
  label: string;
  values: Value[];
}

const ADDRESSES: Record<string, string> = {
  '0.0.0.0': 'all',
  '::': 'all',
  '127.0.0.1': '127.0.0.1 (loopback)',
};

export function factsOf(item: Item, machine: ExplainedMachine): Fact[] {
  const named = (names: (string | undefined)[] = []): Value[] =>
    names.flatMap(name => (name ? [{ text: name, item: name }] : []));
  const users = machine.items.filter(other => other.uses?.includes(item.name));
  const namesOf = (items: Item[]) => named(items.map(({ name }) => name));
  const held = machine.items.filter(other => other.kind === 'port' && other.holders.includes(item.name));
  const origin = machine.origins[item.origin ?? -1];
  const rows: Record<string, Value[] | string | undefined> = { From: origin && [originValue(origin)] };
  if (item.kind === 'file') {
    const readers = namesOf(users.filter(({ kind }) => kind === 'unit'));
    const isKnown = machine.items.some(({ name }) => name === item.target);
    Object.assign(rows, {
      'Read by': [...(item.readBy ? [{ text: item.readBy }] : []), ...readers],
      'Named in': namesOf(users.filter(({ kind }) => kind === 'file')),
      'Running as': namesOf(users.filter(({ kind }) => kind === 'process')),
      'Link to': isKnown ? named([item.target]) : item.target,
      Mode: item.expectedRights ? `${item.rights}, but the step set ${item.expectedRights}` : item.rights,
      Size: item.size === undefined ? undefined : formatSize(item.size),
      Modified: item.modified?.replace(/T(\d\d:\d\d).*/, ' $1 UTC'),
      'SHA-256': item.sha256,
    });
  } else if (item.kind === 'port')
    Object.assign(rows, {
      'Held by': item.holders.length > 0 ? named(item.holders) : 'the kernel',
      Addresses: [...new Set(item.addresses.map(address => ADDRESSES[address] ?? address))].join(', '),
      'Set in': named(item.uses),
    });
  else if (item.kind === 'unit')
    Object.assign(rows, {
      State: item.state,
      Processes: namesOf(machine.items.filter(other => other.kind === 'process' && other.unit === item.name)),
      Ports: namesOf(held),
      Files: named(item.uses),
    });
  else
    Object.assign(rows, {
      Unit: named([item.unit]),
      Pod: item.pod,
      User: item.user,
      Binary: named(item.uses),
      Ports: namesOf(held),
    });
  return Object.entries(rows)
    .map(([label, values = []]) => ({
      label,
      values: typeof values === 'string' ? [{ text: values }] : values,
    }))
    .filter(({ values }) => values.length > 0)
    .map(({ label, values }) => ({
      label,
      values: values.map(one => ({ ...one, text: printable(one.text) })),
    }));
}

function originValue({ by, name, about, href }: Origin): Value {
  const who = {
    step: `the step ${name}`,
    ignition: `Ignition, with the config of the step ${name}`,
    image: 'the operating system image',
    package: `the Debian package ${name}`,
    daemon: name,
  }[by];
  return { text: about ? `${who} (${about})` : who, ...(href && { href }) };
}

export interface Line {
  text: string;
  change?: 'removed' | 'added';
}

/** The file's text. For an edited file, that's the step's text, with a note in place of the lines that are new. */
export function linesOf({ text = '', edits = [] }: FileItem): Line[] {
  const lines: Line[] = text.split('\n').map(line => ({ text: line.split('\t').map(printable).join('\t') }));
  for (const { line, removed, added } of edits.toReversed()) {
    for (const gone of lines.slice(line, line + removed)) gone.change = 'removed';
    if (added > 0)
      lines.splice(line + removed, 0, { text: `${count(added, 'line')}, not shown`, change: 'added' });
  }
  return lines.at(-1)?.text === '' ? lines.slice(0, -1) : lines;
}

/** Commands that help with a file that the book can't account for. */
export function commandsFor(item: Item, { machine, origins }: ExplainedMachine): Fact[] {
  if (item.kind !== 'file' || isAccountedFor(item)) return [];
  const origin = origins[item.origin ?? -1];
  const canRead = item.size !== undefined && item.withheld !== 'binary' && /^[\w./@:+-]+$/.test(item.name);
  return [
    ...(canRead
      ? [['To read it', `ssh -F "$KFS_SSH_CONFIG" ${machine} sudo less ${item.name}`] as const]
      : []),
    ...(origin?.by === 'step' && origin.href?.endsWith(`#step-${origin.name}`)
      ? [['To rewrite it', `kfs run ${origin.name} --force --on ${machine}`] as const]
      : []),
  ].map(([label, text]) => ({ label, values: [{ text: printable(text) }] }));
}

export function summaryOf(machine: ExplainedMachine): { headline: string; counts: string } {
  const ofKind = (kind: Item['kind']) => count(machine.items.filter(item => item.kind === kind).length, kind);
  const findings = findingsOf(machine).length;
  const uncompared = machine.items.filter(
    item => item.kind === 'file' && standingOf(item) === 'not compared',
  );
  return {
    headline:
      findings === 0
        ? `The book accounts for every file, port, and unit of ${machine.machine}.`
        : `The book can’t account for ${count(findings, 'thing')} on ${machine.machine}.`,
    counts:
      `${ofKind('port')}, ${ofKind('unit')}, ${ofKind('process')}, and ${ofKind('file')}, mostly in /etc, /usr/local, and /opt. ` +
      `Not compared: ${count(uncompared.length, 'file')}.`,
  };
}
