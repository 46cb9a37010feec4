/** The memory of a User-mode Linux machine is a sparse file, which is faster in /dev/shm than on a disk. */
import { accessSync, constants, mkdtempSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const SHARED_MEMORY = '/dev/shm';

/** Why machines can't keep their memory in this directory, or undefined. The kernel executes code from that file. */
export function unusable(folder: string): string | undefined {
  let trial: string;
  try {
    trial = mkdtempSync(join(folder, 'kfs-'));
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT' ? "doesn't exist" : "isn't writable";
  }
  try {
    writeFileSync(join(trial, 'file'), '', { mode: 0o700 });
    accessSync(join(trial, 'file'), constants.X_OK);
    return undefined;
  } catch {
    return 'is mounted with noexec';
  } finally {
    rmSync(trial, { recursive: true, force: true });
  }
}

export function freeMib(folder: string): number {
  const { bavail, bsize } = statfsSync(folder);
  return (bavail * bsize) / 2 ** 20;
}

/**
 * Divides the shared memory among the machines of one lab. Their files grow later, so the free space doesn't show what
 * has been promised. A machine whose file can't grow panics, while one on a disk is only slower.
 */
export class SharedMemory {
  private readonly folder: string;
  private readonly promised = new Map<string, number>();
  /** MiB that were free before the first of the running machines started. */
  private capacity = 0;

  constructor(folder = SHARED_MEMORY) {
    this.folder = folder;
  }

  /** The directory for the machine's memory (MiB), or undefined if it must use the disk. */
  reserve(machine: string, memory: number): string | undefined {
    this.release(machine);
    if (unusable(this.folder)) return undefined;
    const free = freeMib(this.folder);
    this.capacity = this.promised.size === 0 ? free : Math.max(this.capacity, free);
    const promised = [...this.promised.values()].reduce((sum, mib) => sum + mib, 0);
    if (memory > Math.min(free, this.capacity - promised)) return undefined;
    this.promised.set(machine, memory);
    return this.folder;
  }

  release(machine: string): void {
    this.promised.delete(machine);
  }
}
