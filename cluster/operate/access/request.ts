/** Who gets which namespace, for how long, and how much of the cluster: from the words that the administrator types. */

import { parseDuration } from '../../../base/duration.ts';
import { KfsError } from '../../../base/errors.ts';
import { typedMebibytes } from '../../kubernetes/quantity.ts';

export interface Typed {
  for: string;
  namespace?: string;
  expires?: string;
  cpu?: string;
  memory?: string;
  storage?: string;
}

export interface AccessRequest {
  person: string;
  namespace: string;
  seconds: number;
  /** Only the entries that were named. */
  quota: Record<string, string>;
}

export const DEFAULTS = { expires: '90 days', cpu: '1', memory: '2Gi', storage: '10Gi' };

/** The memory limit of a container that names none. */
export const CONTAINER_MIB = 256;

const usage = (what: string, next: string) => new KfsError('usage', what, { next });

export function readRequest(typed: Typed): AccessRequest {
  const { namespace, expires = DEFAULTS.expires, cpu, memory, storage } = typed;
  if (namespace === undefined) throw usage('--for needs a namespace', 'add --namespace NAME');
  return {
    person: readPerson(typed.for),
    namespace: readNamespace(namespace),
    seconds: readLifetime(expires),
    quota: {
      ...(cpu !== undefined && { 'requests.cpu': readCpu(cpu) }),
      ...(memory !== undefined && { 'limits.memory': readSize('--memory', memory, CONTAINER_MIB) }),
      ...(storage !== undefined && { 'requests.storage': readSize('--storage', storage, 0) }),
    },
  };
}

export function readPerson(text: string): string {
  const person = text.normalize('NFC').trim().replace(/\s+/g, ' ');
  if (/^(?!-)\P{Cc}{1,100}$/u.test(person)) return person;
  throw usage(`${JSON.stringify(text)} isn't a person's name`, 'write a name of at most 100 characters');
}

export const isSamePerson = (one: string, other: string): boolean =>
  one.toLowerCase() === other.toLowerCase();

/** What the audit log shows of the name. It needn't be unique, because random characters follow. */
export function accountPrefix(person: string): string {
  const plain = person.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();
  const words = plain.slice(0, 40).match(/[a-z0-9]+/g) ?? ['person'];
  return `${words.join('-')}-`;
}

export function readNamespace(text: string): string {
  const namespace = text.trim().toLowerCase();
  if (/^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/.test(namespace)) return namespace;
  throw usage(
    `${JSON.stringify(text)} can't be the name of a namespace`,
    'use at most 63 letters from a to z, digits, and hyphens between them',
  );
}

const DAYS: Record<string, number> = { w: 7, m: 30, y: 365 };

/** The API server issues no token for less than ten minutes. */
function readLifetime(text: string): number {
  const [, count, unit = ''] =
    /^\s*(\d+)\s*(w|weeks?|mo|months?|y|years?)\s*$/.exec(text.toLowerCase()) ?? [];
  const seconds = (parseDuration(count ? `${Number(count) * DAYS[unit[0]!]!}d` : text) ?? 0) / 1000;
  if (seconds >= 600 && seconds <= 366 * 86_400) return Math.round(seconds);
  throw usage(
    `--expires ${text} isn't a time between ten minutes and a year`,
    'write it with a unit, such as 8h, 30d, or "6 months"',
  );
}

function readCpu(text: string): string {
  const [, number, milli] = /^\s*(\d{1,6}(?:[.,]\d{1,3})?)\s*(m?)\s*$/.exec(text) ?? [];
  const thousandths = Math.round(Number(number?.replace(',', '.')) * (milli ? 1 : 1000));
  if (thousandths > 0) return `${thousandths}m`;
  throw usage(`--cpu ${text} isn't a number of processors`, 'write it as 2, 0.5, or 500m');
}

function readSize(option: string, text: string, leastMib: number): string {
  const mib = typedMebibytes(text);
  if (mib >= leastMib) return `${mib}Mi`;
  const what = Number.isNaN(mib) ? "isn't a size" : `is less than the ${leastMib}Mi that one container gets`;
  throw usage(`${option} ${text} ${what}`, 'write it with a unit, such as 512Mi or 4Gi');
}
