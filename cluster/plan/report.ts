/** From the report in which a machine describes itself (`kfs-report.jq`) to its fields in the plan. */

import { readFileSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { z } from 'zod';
import { KfsError } from '../../base/errors.ts';
import { formatSize } from '../../base/words.ts';
import { type Chosen, chooseDisks, diskWarnings, unfit } from './choose-disks.ts';
import { disk, mac } from './fields.ts';
import { type PlannedMachine, SYSTEM_DISK } from './plan.ts';

const reportSchema = z.object({
  format: z.literal(1),
  cards: z.array(z.object({ mac: z.string(), link: z.boolean() })),
  disks: z.array(
    z.object({
      path: disk,
      size: z.number(),
      sector: z.number(),
      turns: z.boolean(),
      empty: z.boolean(),
      removable: z.boolean().optional(),
      contents: z.array(z.string()).optional(),
      smart: z.enum(['good', 'failing', 'unknown']).optional(),
    }),
  ),
});
export type MachineReport = z.infer<typeof reportSchema>;
type Disk = MachineReport['disks'][number];
type Fields = Partial<PlannedMachine>;
/** `notes` explain the choice of its disks to the reader, and don't go into the plan. */
export type GivenMachine = Fields & { notes?: string[] };

const MOST_BYTES = 100_000;
const WHERE = 'use a file that ends in .json, from the directory `reports` of the report stick';

const refusal = (what: string, next: string): KfsError => new KfsError('usage', what, { next });

export function readReport(name: string): MachineReport {
  // No shell expands the tilde in the middle of a machine's keys.
  const file = name.replace(/^~(?=\/)/, homedir());
  let text = '';
  try {
    const found = statSync(file);
    if (found.isFile() && found.size <= MOST_BYTES) text = readFileSync(file, 'utf8');
  } catch (error) {
    throw refusal(`the report ${file} can't be read (${(error as NodeJS.ErrnoException).code})`, WHERE);
  }
  return parseReport(text, file);
}

export function parseReport(text: string, name = 'this file'): MachineReport {
  try {
    return reportSchema.parse(JSON.parse(text.trim()));
  } catch (error) {
    const field = error instanceof z.ZodError && error.issues[0]?.path.join('.');
    const why = field
      ? `has no usable value for ${field}`
      : "isn't a machine's report (JSON in UTF-8, up to 100 kB)";
    throw refusal(`${name} ${why}`, WHERE);
  }
}

/**
 * What is `given` wins, unless the installer would refuse it. A disk that isn't empty gets into the plan only if `erase`
 * has its serial number. Several numbers are joined with `+`.
 */
export function machineFromReport(report: MachineReport, erase = '', given: Fields = {}): GivenMachine {
  const confirmed = confirmedDisks(report.disks, erase);
  const kept = report.disks.filter(one => !one.empty && !confirmed.includes(one));
  const named = namedDisks(report.disks, given, kept);
  const stores = given.roles?.includes('storage') ?? true;
  const data = given.data ?? (stores ? undefined : []);
  if (given.disk && !given.data)
    throw refusal(
      'the machine has a system disk of your choice, but no data disks',
      'add `data=`, or leave out `disk=`',
    );
  const free = report.disks.filter(one => !named.includes(one) && !kept.includes(one));
  const { notes, ...disks } =
    given.disk && data ? { disk: given.disk, data, notes: [] } : proposeDisks(free, kept, data);
  return {
    ...given,
    mac: given.mac ?? cardWithCable(report),
    ...disks,
    ...(confirmed.some(({ path }) => path === disks.disk) && { contents: 'erase' }),
    notes: [...notes, ...diskWarnings(report.disks, disks)],
  };
}

/** The disks that the reader has named. Throws if one of them can't be used in that way. */
function namedDisks(disks: Disk[], { disk, data = [] }: Fields, kept: Disk[]): Disk[] {
  const named = disks.filter(({ path }) => path === disk || data.includes(path));
  const used = named.filter(one => kept.includes(one));
  if (used.length > 0) throw unconfirmed(used);
  // Another name, such as /dev/sda, might lead to a disk that isn't empty.
  const unknown = [disk, ...data].find(
    name => name?.startsWith('/') && !named.some(({ path }) => path === name),
  );
  if (unknown)
    throw refusal(
      `the report has no disk ${unknown}`,
      `use one of its names: ${disks.map(({ path }) => path).join(', ')}`,
    );
  for (const one of named) {
    const why = unfit(one, one.path !== disk ? 'data' : data.includes(SYSTEM_DISK) ? 'shared' : 'system');
    if (why)
      throw refusal(
        `${one.path} ${why}`,
        'name another disk, or leave out `disk=` and `data=` to let kfs choose',
      );
  }
  return named;
}

function proposeDisks(free: Disk[], kept: Disk[], data?: string[]): Chosen & { notes: string[] } {
  const chosen = chooseDisks(free, data);
  if (typeof chosen !== 'string') {
    const unused = kept.map(({ path }) => `${path} stays unused, because it isn't empty`);
    return { ...chosen, notes: [...chosen.notes, ...unused] };
  }
  const helpful = kept.filter(one => typeof chooseDisks([one], data) !== 'string');
  if (helpful.length > 0) throw unconfirmed(helpful);
  throw refusal(
    `the machine can't be installed: ${chooseDisks([...free, ...kept], data)}`,
    'add a suitable disk, and make the report again',
  );
}

const serialOf = ({ path }: Disk): string | undefined => /^\/dev\/disk\/by-serial\/(.+)/.exec(path)?.[1];

const confirmedDisks = (disks: Disk[], erase: string): Disk[] =>
  (erase.match(/[^\s+]+/g) ?? []).map(serial => {
    const found = disks.find(one => serialOf(one) === serial);
    if (found) return found;
    throw refusal(
      `the report has no disk with the serial number ${serial}`,
      `its disks are: ${listed(disks)}`,
    );
  });

const unconfirmed = (disks: Disk[]): KfsError =>
  refusal(
    `the machine's ${disks.length > 1 ? "disks aren't" : "disk isn't"} empty: ${listed(disks)}`,
    disks.some(serialOf)
      ? 'if you need nothing on a disk, confirm its serial number (in a command, with `erase=NUMBER`)'
      : 'empty the disk yourself, because it has no serial number by which you could confirm it',
  );

const listed = (disks: Disk[]): string =>
  disks
    .map(
      one => `${serialOf(one) ?? one.path} (${[formatSize(one.size), ...(one.contents ?? [])].join(', ')})`,
    )
    .join('; ')
    .replace(/\p{Cc}/gu, '?');

function cardWithCable({ cards }: MachineReport): string {
  const [first, ...others] = cards
    .filter(({ link }) => link || cards.length === 1)
    .flatMap(card => mac.safeParse(card.mac).data ?? []);
  if (first && others.length === 0) return first;
  throw refusal(
    first
      ? `several network cards have a link: ${[first, ...others].join(', ')}`
      : 'no network card has a link',
    'make the report again with exactly one cable, or name the card (in a command, with `mac=`)',
  );
}
