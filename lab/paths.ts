/** Where a lab keeps its files. Two labs never share one: everything hangs on the lab's directory. */
import { hash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

export type LabPaths = ReturnType<typeof labPaths>;
export type MachinePaths = ReturnType<typeof machinePaths>;

/** Pure: paths only, nothing is made. The keeper is told `run`, as in its namespace every user is root. */
export function labPaths(dir: string, run: string = runFolder(resolve(dir))) {
  const root = resolve(dir);
  const at = (name: string) => join(root, name);
  return {
    root,
    /** Settings and machines that the lab was last brought up with. */
    spec: at('lab.json'),
    /** Exists while the lab is closed. It isn't part of `spec`, so that neither restoring nor erasing opens the lab. */
    closed: at('closed'),
    machines: at('machines'),
    saves: at('saves'),
    /** A directory for each server of the household. Neither restoring nor erasing changes them. */
    servers: at('servers'),
    /** The ports on the host's loopback that lead into the lab. */
    forwards: at('forwards.json'),
    /** What a restore prepares before it puts anything in its place. */
    restoring: at('restore.draft'),
    /** Held by who changes the lab as a whole: brings it up, saves, restores. */
    upLock: at('up.lock'),
    /** Held by who copies or replaces disks, and shared by those who switch machines on. */
    disksLock: at('disks.lock'),
    /** Logs of the keeper, the router and the way out. */
    logs: at('logs'),
    sshConfig: at('ssh_config'),
    /** Program that `ssh` uses to get in. */
    connect: at('connect'),
    /** Sockets and process numbers. Short and outside of `root`, as a socket's path has at most 107 bytes. */
    run,
    socket: join(run, 'keeper.sock'),
    /** Process number of the keeper as the host sees it, and its start time. */
    keeperPid: join(run, 'keeper.pid'),
    /** Exit status of the way out, once it has ended; there is none while it lives. */
    uplinkEnded: join(run, 'uplink.ended'),
    /** The same of the process that started it and outlives it. */
    guardPid: join(run, 'guard.pid'),
  };
}

function runFolder(root: string): string {
  const digest = hash('sha256', root).slice(0, 12);
  return join(process.env.XDG_RUNTIME_DIR || tmpdir(), `kfs-lab-${process.getuid?.() ?? 0}-${digest}`);
}

export function machinePaths(paths: LabPaths, name: string) {
  const root = join(paths.machines, name);
  return {
    root,
    log: join(root, 'console.log'),
    console: join(paths.run, `${name}.console`),
    disk: (index: number) => join(root, `disk${index}.img`),
    firmware: join(root, 'uefi-vars.fd'),
  };
}
