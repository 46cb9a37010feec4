/** What is said on the keeper's socket: one request a connection, one answer, each a line of JSON. */
import { createConnection } from 'node:net';
import { text } from 'node:stream/consumers';
import { type ErrorCode, KfsError } from '../../base/errors.ts';
import type { Boot } from '../machine/boot.ts';
import type { Emulator } from '../machine/qemu.ts';
import type { UmlKernel } from '../machine/uml.ts';
import type { Uplink } from '../network/uplink.ts';
import type { Firmware, LabMachine, LabPlan, LabSettings } from '../spec.ts';

/**
 * A keeper outlives an update of the checkout. Raise this when a request or an answer changes. `status`, `power`, and
 * `down` stay as they are, because they restart the lab.
 */
export const KEEPER_VERSION = 1;

export const ACTIONS = ['on', 'off', 'cut', 'reset', 'freeze', 'thaw'] as const;
export type Action = (typeof ACTIONS)[number];

export type Request =
  | { type: 'status' }
  | { type: 'power'; name: string; action: Action }
  /** Plugs a stick (a file) into a machine, or pulls it out when no file is named. */
  | { type: 'stick'; name: string; file?: string }
  /** Pulls a machine's network cable out, or plugs it in. */
  | { type: 'cable'; name: string; plugged: boolean; blocked?: boolean }
  | { type: 'router'; on: boolean }
  /** Machines that join a lab that is up, whether its router still gives addresses, and what PCs among them run on. */
  | {
      type: 'add';
      machines: LabMachine[];
      withoutLeases?: boolean;
      pc: { emulator?: Emulator; firmware: Firmware };
    }
  /** Answers when the machine is off by its own wish, or fails after `timeoutMs`. */
  | { type: 'wait-off'; name: string; timeoutMs: number }
  /** Answers when the machine's ssh server greets, or fails after `timeoutMs`. */
  | { type: 'wait'; name: string; timeoutMs: number }
  /** Holds all machines still, at one moment; for `limitMs` at most, whatever becomes of who asked. */
  | { type: 'freeze'; limitMs: number }
  /** Lets them go on; refused when they have not been still all the time. */
  | { type: 'thaw' }
  | { type: 'down' };

export interface MachineStatus {
  name: string;
  address: string;
  mac: string;
  power: 'on' | 'off' | 'stopping';
  /** What it was started from, while it is on. */
  from?: Boot['from'];
  /** The stick that is plugged in. */
  stick?: string;
  /** When the power state last changed, ISO 8601. */
  since: string;
  /** Starts of this session of the lab, restarts included. */
  starts: number;
  /** Process number inside the lab. */
  pid?: number;
  /** On, but standing still: `thaw` lets it go on. */
  frozen?: true;
  /** Its network cable is out. */
  unplugged?: true;
  /** Its port of the switch forwards nothing. */
  blocked?: true;
  /** Why it is off, when that was nobody's wish. */
  ended?: string;
}

export interface LabStatus {
  up: true;
  keeperVersion: number;
  backend: LabSettings['backend'];
  /** KVM, TCG or the kernel's release. */
  engine: string;
  /** The way out as it is now: none, too, when its program has ended. */
  uplink: Uplink['kind'];
  /** Why there is no way out. */
  noWayOut?: string;
  /** Started with `--closed`. */
  closed: boolean;
  routerOff?: true;
  network: LabPlan['network'];
  machines: MachineStatus[];
}

export type Answer =
  | { ok: true; status?: LabStatus }
  | { ok: false; code: ErrorCode; message: string; next?: string };

/** Everything that the keeper is told at its start, as `launch.json`. */
export interface Launch {
  plan: LabPlan;
  settings: LabSettings;
  uplink: Uplink;
  kernel?: UmlKernel;
  emulator?: Emulator;
}

/** Asks the keeper. Its refusals come back as the errors that they are. */
export async function ask(socketPath: string, request: Request): Promise<LabStatus | undefined> {
  const socket = createConnection(socketPath);
  socket.write(`${JSON.stringify(request)}\n`);
  const line = await text(socket).catch(cause => Promise.reject(notUp(cause)));
  if (!line.endsWith('\n')) throw notUp();
  const answer = JSON.parse(line) as Answer;
  if (answer.ok) return answer.status;
  throw new KfsError(answer.code, answer.message, { next: answer.next });
}

export const notUp = (cause?: unknown): KfsError =>
  new KfsError('lab-failed', "the lab isn't up", { next: 'kfs lab up', cause });
