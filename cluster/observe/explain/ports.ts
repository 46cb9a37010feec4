/** A listener has a reason if the book sets up both its holder and its number. */
import type { Inventory } from './inventory.ts';
import { type FileItem, type Item, type PortItem, type ProcessItem, standingOf } from './model/model.ts';
import { stepOfPod } from './processes.ts';
import type { Scene } from './scene.ts';
import { settingsIn } from './unit-files.ts';

type Listener = Inventory['listeners'][number];

export function judgePorts(
  items: Map<string, Item>,
  processes: Map<number, ProcessItem>,
  scene: Scene,
): PortItem[] {
  const sorted = scene.inventory.listeners.toSorted(
    (a, b) => a.port - b.port || a.protocol.localeCompare(b.protocol),
  );
  const byName = Map.groupBy(sorted, ({ port, protocol }) => `:${port}/${protocol}`);
  return [...byName].map(([name, listeners]) => {
    // Several programs can have one port on different addresses, and each of them needs a reason.
    const judged = listeners.map(listener => judge(listener, items, processes, scene));
    return {
      kind: 'port',
      name,
      ...(judged.find(({ verdict }) => verdict === 'port-foreign') ?? judged[0]!),
      addresses: [...new Set(listeners.map(({ address }) => address))],
      holders: [...new Set(judged.flatMap(({ holders }) => holders))],
    };
  });
}

type Judgment = Omit<PortItem, 'kind' | 'name' | 'addresses'>;

function judge(
  listener: Listener,
  items: Map<string, Item>,
  all: Map<number, ProcessItem>,
  scene: Scene,
): Judgment {
  const { port, protocol, pids } = listener;
  const processes = pids.flatMap(pid => all.get(pid) ?? []);
  const process = processes.at(-1);
  const unit = pids.includes(1) ? socketUnit(port, items) : items.get(process?.unit ?? '');
  const holders = [...(unit && !process?.pod ? [unit] : []), ...processes].map(({ name }) => name);
  const holder = process ? (process.pod ?? unit?.name ?? '') : 'kernel';
  const note = scene.notes.ports.find(one => covers(one.port, listener) && scene.fits(one.holder, holder));
  const number = new RegExp(`(?<![\\w.-])${port}(?![\\w-]|\\.\\d)`);
  const mentions = (file: Item | undefined): file is FileItem =>
    file?.kind === 'file' && number.test(file.text ?? '');
  const settings = [...new Set(unit?.uses)].map(name => items.get(name)).filter(mentions);
  const rules = [...items.values()].filter(
    item => item.name.startsWith('/etc/nftables') && mentions(item) && opens(item, protocol, number),
  );
  const text = (process?.pod && stepOfPod(process.pod, scene.manifest.steps)?.text) || '';
  const isSet =
    note !== undefined || settings.length > 0 || (text.includes('hostNetwork') && number.test(text));
  const isForeign = [unit, ...processes].some(item => item && standingOf(item) === 'unexplained');
  if (!isSet || isForeign) return { verdict: 'port-foreign', holders };
  const origin = process?.pod ? process.origin : unit?.origin;
  const purpose = note?.is ?? unit?.purpose;
  return {
    verdict: 'port',
    holders,
    uses: [...new Set([...settings, ...rules].map(({ name }) => name))],
    ...(origin !== undefined && { origin }),
    ...(purpose && { purpose }),
  };
}

/** systemd itself listens for a socket unit. */
function socketUnit(port: number, items: Map<string, Item>): Item | undefined {
  const listens = (file: Item | undefined) =>
    file?.kind === 'file' &&
    settingsIn(file.text, 'ListenStream', 'ListenDatagram').some(
      address => address.split(':').at(-1) === `${port}`,
    );
  return [...items.values()].find(
    ({ kind, name, uses }) =>
      kind === 'unit' && name.endsWith('.socket') && uses?.some(file => listens(items.get(file))),
  );
}

function covers(range: string, { port, protocol }: Listener): boolean {
  const [from = 0, to = from] = range.match(/\d+/g)!.map(Number);
  return range.endsWith(protocol) && from <= port && port <= to;
}

const opens = ({ text = '' }: FileItem, protocol: string, number: RegExp): boolean =>
  text
    .split('\n')
    .some(rule => new RegExp(`\\b(${protocol}|th) dport .*accept`).test(rule) && number.test(rule));
