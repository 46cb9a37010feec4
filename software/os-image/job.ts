/** What the installer is told of a machine, by the stick or over the network: lines with a word and its value. */

export interface Job {
  name: string;
  /** System disk, as the plan names it. */
  disk: string;
  /** May be erased whatever is on it. */
  erase?: boolean;
  /** Ceph gets a partition of the system disk. */
  osd?: boolean;
  /** The serial port that is a console besides the screen. */
  serial?: string;
  /** Whom the machine asks for the time at its first start, one after the other: URLs and time servers. */
  time?: string[];
}

export function jobLines({ name, disk, erase, osd, serial, time = [] }: Job): string {
  const lines = [
    `machine ${name}`,
    `disk ${disk}`,
    ...(erase ? ['erase yes'] : []),
    ...(osd ? ['osd yes'] : []),
    ...(serial ? [`serial ${serial}`] : []),
    `time ${time.join(' ')}`,
  ];
  return `${lines.join('\n')}\n`;
}
