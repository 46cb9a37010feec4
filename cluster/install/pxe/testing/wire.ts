/** How a test runs a command in the network of `wire.sh`. */
import { join } from 'node:path';
import { namespacesDenied } from '../../../../software/builder/namespaces.ts';

const asRoot = process.getuid?.() === 0;
const NAMESPACES = asRoot ? ['--net'] : ['--user', '--map-auto', '--map-root-user', '--net'];

/** Why this host can't, or false. */
export const noWire = (!asRoot && namespacesDenied(NAMESPACES)?.why) ?? false;

export const onWire = (...command: string[]): [string, string[]] => [
  'unshare',
  [...NAMESPACES, 'sh', join(import.meta.dirname, 'wire.sh'), ...command],
];
