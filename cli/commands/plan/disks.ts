/** Says which disks a new machine of the plan will lose, and why, because `kfs` may have chosen them. */
import type { WrittenMachine } from '../../../cluster/plan/answers.ts';
import { SYSTEM_DISK } from '../../../cluster/plan/plan.ts';
import type { GivenMachine } from '../../../cluster/plan/report.ts';

export function disksInWords(
  { name, disk, contents, data = [] }: WrittenMachine,
  given?: GivenMachine,
): string {
  const system = contents === 'erase' ? `${disk}, whose contents will be erased` : disk;
  const ceph = data.map(one => (one === SYSTEM_DISK ? 'a part of that disk' : one)).join(' and ');
  return `${name}: the system goes on ${system}. Ceph gets ${ceph || 'no disk'}.\n${diskNotes(given)}`;
}

export const diskNotes = (given?: GivenMachine): string =>
  (given?.notes ?? []).map(note => `  ${note}\n`).join('');
