/** The receiver's side of the protocol: what a page sends is parsed, never believed. Server only (zod). */
import { z } from 'zod';
import { decodeFrame, FRAME, MAX_INPUT } from './frames.ts';

/** Ids of steps and runs, names of machines, slugs: nothing that a shell or a path could misread. */
export const name = z.string().regex(/^(?!.*\.\.)[A-Za-z0-9][A-Za-z0-9._:/+-]{0,199}$/);
export const digest = z.string().regex(/^[0-9a-f]{64}$/);
const selection = {
  what: z.array(name).max(500),
  from: name.optional(),
  to: name.optional(),
  route: name.optional(),
  stale: z.boolean().optional(),
  subjects: z.array(name).max(500).optional(),
  /** Of the book that the page shows. */
  book: digest,
};
const request = z.int32().positive();
const number = z.uint32();
const offset = z.int().min(0);
const size = z.strictObject({ columns: z.int().min(1).max(1000), rows: z.int().min(1).max(1000) });
const words = z.string().max(200);
const began = z.boolean().optional();

export const asked = <T extends string, S extends z.core.$ZodLooseShape>(type: T, shape: S) =>
  z.strictObject({ type: z.literal(type), request, ...shape });

const client = z.discriminatedUnion('type', [
  // A page that names the steps that it shows gets the other cells in brief.
  z.strictObject({ type: z.literal('hello'), version: z.int(), shows: z.array(name).optional() }),
  asked('run', {
    step: name,
    subject: name,
    digest,
    mode: z.enum(['run', 'force', 'check']),
    confirm: words.optional(),
    size: size.optional(),
  }),
  asked('series', { ...selection, destroy: z.array(name).max(500).optional() }),
  asked('series.preview', selection),
  // Runs the checks of all finished steps, as `kfs check` does.
  asked('series.check', { book: digest }),
  asked('series.stop', { id: number }),
  asked('stop', { run: name, force: z.boolean() }),
  asked('hands', { run: name }),
  asked('accept', { step: name, subject: name, digest }),
  asked('values', { step: name, subject: name }),
  // Joins a run's output or a shell at an offset, or `last` bytes before the end. With `began`, this very page has
  // started it, so it still has to answer what the output has asked its terminal until now.
  asked('attach', { run: name, offset: offset.optional(), last: offset.optional(), began }),
  asked('attach.shell', { shell: number, offset, began }),
  z.strictObject({ type: z.literal('detach'), stream: number }),
  z.strictObject({ type: z.literal('ack'), stream: number, offset }),
  z.strictObject({ type: z.literal('resize'), stream: number, size }),
  asked('shell.open', { machine: name, size }),
  asked('shell.close', { shell: number }),
  asked('run.info', { run: name }),
  // The rows of What can go wrong that match a failed run.
  asked('run.troubles', { run: name }),
  // Chooses the reader's route.
  asked('route', { name }),
  asked('runs', { step: name, subject: name }),
  asked('ping', {}),
]);

export type ClientMessage = z.infer<typeof client>;

export type Parsed =
  | { ok: true; message: ClientMessage }
  /** `asked` is where the question was, when a terminal answers by itself. */
  | { ok: true; input: { stream: number; bytes: Uint8Array; asked?: number } }
  | { ok: false; request?: number; problem: string };

/** A text message. `further` has the forms of the requests that aren't the runner's own. */
export function parseText(text: string, further: { type: string; schema: z.ZodType }[] = []): Parsed {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return { ok: false, problem: 'not JSON' };
  }
  const { schema = client } =
    further.find(({ type }) => type === (data as { type?: unknown } | null)?.type) ?? {};
  const result = schema.safeParse(data);
  if (result.success) return { ok: true, message: result.data as ClientMessage };
  const of = z.object({ request }).safeParse(data);
  const issue = result.error.issues[0];
  const problem = issue ? `${issue.path.join('.') || 'message'}: ${issue.message}` : 'not a message';
  return { ok: false, problem, ...(of.success && { request: of.data.request }) };
}

/** A binary message: input for a stream. */
export function parseBinary(data: Uint8Array): Parsed {
  const frame = decodeFrame(data);
  if (!frame || frame.kind === FRAME.output) return { ok: false, problem: 'not an input frame' };
  if (frame.bytes.length > MAX_INPUT)
    return { ok: false, problem: `more than ${MAX_INPUT} bytes of input at once` };
  const { kind, stream, offset: asked, bytes } = frame;
  return { ok: true, input: { stream, bytes, ...(kind === FRAME.answer && { asked }) } };
}
