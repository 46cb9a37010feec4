/** IPv4 addresses and ranges as numbers: just enough arithmetic to judge a plan. IPv6 is out of its scope. */
import { isIPv4 } from 'node:net';
import ipaddr from 'ipaddr.js';

export interface Range {
  /** First address, e.g. the network's own. */
  first: number;
  last: number;
  /** Length of the prefix, 0 to 32. */
  bits: number;
}

const numberOf = ({ octets }: ipaddr.IPv4): number => Buffer.from(octets).readUInt32BE();

/** Undefined for anything but four decimal numbers. The library would also take `10.1` and `010.0.0.1`. */
export const parseAddress = (text: unknown): number | undefined =>
  typeof text === 'string' && isIPv4(text) ? numberOf(ipaddr.IPv4.parse(text)) : undefined;

export const formatAddress = (address: number): string => ipaddr.IPv4.parse(String(address)).toString();

/** `FIRST-LAST`; undefined when it is none, or written the wrong way round. */
export function parseSpan(text: unknown): { first: number; last: number } | undefined {
  const [first, last, ...more] = typeof text === 'string' ? text.split('-').map(parseAddress) : [];
  if (first === undefined || last === undefined || more.length > 0 || first > last) return undefined;
  return { first, last };
}

/** `10.0.0.0/24`; undefined when it is not of that form. Host bits are dropped: compare with `formatRange`. */
export function parseRange(text: unknown): Range | undefined {
  if (typeof text !== 'string') return undefined;
  const [, address = '', bits] = /^([\d.]+)\/(\d|[12]\d|3[0-2])$/.exec(text) ?? [];
  if (!isIPv4(address)) return undefined;
  const first = numberOf(ipaddr.IPv4.networkAddressFromCIDR(text));
  return { first, last: numberOf(ipaddr.IPv4.broadcastAddressFromCIDR(text)), bits: Number(bits) };
}

export const formatRange = (range: Range): string => `${formatAddress(range.first)}/${range.bits}`;

export const sizeOf = (range: Range): number => range.last - range.first + 1;

export const contains = (range: Range, address: number): boolean =>
  address >= range.first && address <= range.last;

type Span = Pick<Range, 'first' | 'last'>;

export const overlap = (one: Span, other: Span): boolean =>
  one.first <= other.last && other.first <= one.last;

/** `255.255.255.0` for `10.0.0.0/24`. */
export const netmaskOf = (range: string): string =>
  ipaddr.IPv4.subnetMaskFromPrefixLength(ipaddr.IPv4.parseCIDR(range)[1]).toString();

/** The nth address of a range, counted from its first: 1 is the first that can be used. */
export const nthAddress = (range: string, n: number): string =>
  formatAddress(numberOf(ipaddr.IPv4.networkAddressFromCIDR(range)) + n);
