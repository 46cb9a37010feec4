/** What a command and `kfs start` say to each other, a line of JSON each: ids and digests, never shell text. */
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { z } from 'zod';
import type { ErrorCode } from '../../base/errors.ts';
import type { JournalEvent, RunOutput } from '../events.ts';

const name = z.string();
const names = z.array(name);
const flag = z.boolean().optional();
const size = z.object({ columns: z.int(), rows: z.int() });

const request = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('series'),
    /** The digest of the command's book. */
    book: name,
    selection: z.object({
      what: names,
      from: name.optional(),
      to: name.optional(),
      route: name.optional(),
      stale: flag,
      drills: flag,
      subjects: names.optional(),
      cells: z.array(z.object({ step: name, subject: name })).optional(),
    }),
    options: z.object({
      by: name,
      mode: z.enum(['run', 'force', 'check']),
      all: flag,
      keepGoing: flag,
      prove: flag,
      twice: flag,
      upgrades: flag,
      unattended: flag,
      destroy: names.optional(),
      size: size.optional(),
    }),
  }),
  z.object({ type: z.literal('abort') }),
  z.object({ type: z.literal('accept'), step: name, subject: name, digest: name }),
  z.object({ type: z.literal('forget'), machines: names }),
  z.object({ type: z.literal('stop'), run: name, force: z.boolean() }),
  z.object({ type: z.literal('input'), run: name, bytes: z.base64() }),
  z.object({ type: z.literal('resize'), run: name, size }),
  z.object({ type: z.literal('hands'), run: name }),
]);
export type Request = z.infer<typeof request>;

/** `plan` is the file of the command's plan. */
export const envelope = z.object({ id: z.int(), plan: name, request });

export type Answer =
  | { event: JournalEvent | (Omit<RunOutput, 'bytes'> & { bytes: string }) }
  | { id: number; value?: unknown; error?: { code: ErrorCode; message: string; next?: string } };

/** Resolves when the line has left, so that a slow reader holds up the writer instead of filling its memory. */
export const send = (socket: Socket, message: Answer | z.infer<typeof envelope>): Promise<void> =>
  new Promise(resolve => socket.write(`${JSON.stringify(message)}\n`, () => resolve()));

/** A message that can't be read ends the connection. Errors need no handling, because `close` follows each. */
export function receive(socket: Socket, take: (message: unknown) => void): void {
  socket.on('error', () => {});
  createInterface({ input: socket })
    .on('error', () => {})
    .on('line', line => {
      try {
        take(JSON.parse(line));
      } catch {
        socket.destroy();
      }
    });
}
