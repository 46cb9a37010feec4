/** Addresses: what lies outside, what is used twice, who cannot be asked. */
import { contains, formatRange, parseAddress, parseRange } from './addresses.ts';
import { holders, type NamedAddress, rangesOf } from './holders.ts';
import type { Draft, Finding, Rule } from './rule.ts';

function* inSubnet(draft: Draft): Iterable<Finding> {
  const subnet = parseRange(draft.network?.subnet);
  if (!subnet) return;
  const others = rangesOf(draft).filter(({ path }) => path.length === 1);
  for (const { path, words, text, address } of holders(draft)) {
    const has = `${words} has ${text}, which is`;
    if (!contains(subnet, address)) {
      const wrong = others.find(({ range }) => contains(range, address));
      const what = `${has} ${wrong ? `in ${wrong.words}` : 'outside the subnet'}`;
      yield { path, what, next: `choose a free address in ${formatRange(subnet)}` };
    } else if (subnet.bits <= 30 && (address === subnet.first || address === subnet.last)) {
      const use =
        address === subnet.first ? 'the address of the network itself' : "the network's broadcast address";
      const next = `choose an address between the first and the last of ${formatRange(subnet)}`;
      yield { path, what: `${has} ${use}`, next };
    }
  }
}

const addressTwice: Rule = draft => {
  const all = holders(draft);
  const first = new Map(all.toReversed().map(holder => [holder.address, holder]));
  return all.flatMap(later => {
    const earlier = first.get(later.address)!;
    if (earlier === later) return [];
    if (later.words === 'the API') return sharedApi(draft, later, earlier);
    if (!later.machine) return []; // a router that is the workstation: unusual, and works
    const what = `${later.words} has ${later.text}, and so has ${earlier.words}`;
    return [
      { path: later.path, what, next: 'give each of them its own address, in the plan and in the router' },
    ];
  });
};

/** The API may have the address of the only control machine, and of nothing else. */
function sharedApi(draft: Draft, api: NamedAddress, holder: NamedAddress): Finding[] {
  const next = "choose a free address in the subnet, outside the router's DHCP range";
  if (!holder.machine)
    return [
      { path: api.path, what: `the API has ${api.text}, which is the address of ${holder.words}`, next },
    ];
  const control = (draft.machines ?? []).filter(machine => machine?.roles?.includes('control'));
  if (!control.some(machine => machine?.address === api.text)) {
    const what = `the API has the address of ${holder.words}, which doesn't have the role control`;
    return [{ path: api.path, what, next }];
  }
  if (control.length < 2) return [];
  const what = `the API has the address of ${holder.words}, but ${control.length} machines have the role control`;
  return [{ path: api.path, what, next: `${next} (the control machines share it)` }];
}

const serversElsewhere: Rule = draft => {
  const asked = (['dns', 'time'] as const).flatMap(kind =>
    (draft.network?.[kind] ?? []).map((text, index) => ({ kind, text, path: ['network', kind, index] })),
  );
  const ranges = rangesOf(draft).filter(({ path }) => path.length === 1);
  return asked.flatMap(({ kind, text, path }) => {
    const address = parseAddress(text);
    if (address === undefined || text === draft.network?.router) return []; // the router's own is judged above
    const words = kind === 'dns' ? 'DNS server' : 'time server';
    const next = `name the ${words} of your router, or one outside the cluster`;
    const inside = ranges.find(({ range }) => contains(range, address));
    if (inside) return [{ path, what: `the ${words} ${text} is in ${inside.words}`, next }];
    const own = draft.machines?.find(machine => machine?.address === text);
    if (!own) return [];
    const what = `the ${words} ${text} is ${own.name ?? 'a machine'} in this plan, which itself needs a ${words} to start`;
    return [{ path, what, next }];
  });
};

export const addressRules: Rule[] = [inSubnet, addressTwice, serversElsewhere];
