/** What the judgments of files, units, processes, and ports work with. */
import type { Manifest } from '../../../runner/book/manifest.ts';
import type { Claims } from './claims.ts';
import type { Inventory } from './inventory.ts';
import type { Fits, Notes } from './notes.ts';
import type { Origins } from './origins.ts';

/** Every file below these needs a reason. */
export const ROOTS = [
  '/etc',
  '/usr/local',
  '/opt',
  '/usr/lib/systemd/system',
  '/run/systemd/system',
  '/run/systemd/system.control',
];

/** systemd makes units here from /etc/fstab and the like. */
export const GENERATED = [
  '/run/systemd/generator.early',
  '/run/systemd/generator',
  '/run/systemd/generator.late',
];

export interface Scene {
  manifest: Manifest;
  claims: Claims;
  inventory: Inventory;
  notes: Notes;
  fits: Fits;
  origins: Origins;
}
