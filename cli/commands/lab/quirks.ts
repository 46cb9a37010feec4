/** The options of `kfs lab up` that give machines the properties of real ones. */
import { resolve } from 'node:path';
import { type Command, InvalidArgumentError } from 'commander';
import { whole } from '../../values.ts';

export function addQuirks(up: Command): void {
  up.option(
    '--cards <n>',
    'network interfaces of a qemu machine (the additional ones are on empty networks)',
    whole(1, 8),
  )
    .option('--sectors <bytes>', 'sector size of the system disk of a qemu machine: 512 or 4096', sectorSize)
    .option('--network-first', 'let the firmware of a qemu machine try the network before the disk')
    .option(
      '--clock <hours>',
      'set the clock of a qemu machine wrong by this much, such as -8',
      whole(-48, 48),
    )
    .option(
      '--later <days>',
      'start the lab as it would be this many days from now (0: today)',
      whole(0, 3650),
    )
    .option('--lease <minutes>', 'DHCP lease time of the router (default: 720)', whole(2, 10_080))
    .option(
      '--other <file>',
      'add a disk with the contents of this file, such as an older installation',
      text => resolve(text),
    );
}

function sectorSize(text: string): number {
  if (text === '512' || text === '4096') return Number(text);
  throw new InvalidArgumentError('Write 512 or 4096.');
}
