/**
 * Hands a machine its job over TLS, once: which disk, which image, and its config, with its host key in it. The one
 * thing that can be asked is `POST /install`, with the MAC addresses of the machine's cards, one a line.
 *
 * TLS proves the workstation to the machine, so that it does not install what somebody else would have it install. The
 * other way round there is no proof: a machine that has just been unpacked has nothing to prove itself with, and a MAC
 * address can be borrowed. Hence the arming, for one request and a short time: who steals it is noticed.
 */
import { readFileSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage } from 'node:http';
import { createServer } from 'node:https';
import { basename, join } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { listen } from '../../software/listen.ts';
import { jobLines } from '../../software/os-image/job.ts';
import { IMAGE_PATH } from '../../software/os-image/place.ts';
import { type Arming, Armings, type InstallMachine } from './arming.ts';
import { type OwnAddress, withOwnAddress } from './own-address.ts';
import { type Asked, Requests } from './requests.ts';

export interface InstallServerOptions {
  /** Folder of the armings, and of what is remembered of requests. */
  folder: string;
  /** The plan's machines, as they are now. */
  planned(): InstallMachine[];
  /** The plan's network settings, for a machine that the router doesn't know. */
  ownAddress?(machine: InstallMachine): OwnAddress;
  /** Folder of `<machine>.ign`. */
  configs: string;
  /** The mirror's folder, for digest and size of the image, and its URL, where the machine fetches it. */
  mirror: { folder: string; url: string };
  /** Files: certificate and key of the workstation. */
  tls: { certificate: string; key: string };
  address: string;
  port: number;
  /** Answers a machine that describes itself, at /describe. */
  describe?(text: string, from: string): Promise<{ status: number; text: string }>;
  /** Told of every request. */
  onRequest?(asked: Asked): void;
}

interface Reply {
  status: number;
  text: string;
  machine?: string;
  /** What was spent for it. */
  arming?: Arming;
}

/** Two dozen network cards. */
const BODY_LIMIT = 512;
/** And as many disks. */
const DESCRIPTION_LIMIT = 8192;

/** Throws when the workstation has no certificate yet, or the port is taken. Port 0 takes a free one. */
export async function serveInstall(
  options: InstallServerOptions,
): Promise<{ url: string; close(): Promise<void> }> {
  const server = createServer({ cert: pem(options.tls.certificate), key: pem(options.tls.key) });
  server.on('request', async (request, response) => {
    const { status, text } = await reply(request, options).catch(failure);
    response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', connection: 'close' });
    response.end(text);
  });
  const { port, close } = await listen(server, options.address, options.port);
  return { url: `https://${options.address}:${port}`, close };
}

function pem(file: string): Buffer {
  try {
    return readFileSync(file);
  } catch (cause) {
    const message = `the workstation has no server certificate, because ${file} can't be read`;
    throw new KfsError('pki-refused', message, { next: 'kfs pki init services', cause });
  }
}

async function reply(request: IncomingMessage, options: InstallServerOptions): Promise<Reply> {
  const from = (request.socket.remoteAddress ?? '').replace('::ffff:', '');
  if (request.url === '/describe' && request.method === 'POST' && options.describe)
    return options.describe(await bodyOf(request, DESCRIPTION_LIMIT), from);
  if (request.url !== '/install') return { status: 404, text: 'this server answers only at /install\n' };
  if (request.method !== 'POST')
    return { status: 405, text: 'send the MAC addresses of your network cards with POST\n' };
  const macs =
    (await bodyOf(request, BODY_LIMIT)).toLowerCase().match(/\b([0-9a-f]{2}:){5}[0-9a-f]{2}\b/g) ?? [];
  const arrived = new Date();
  const given = await decide(options, macs, from);
  const outcome = given.status === 200 ? 'handed out' : given.text.trim();
  // Of two simultaneous requests, the refused one must be the later one in the record.
  const at = given.status === 200 ? arrived : new Date();
  const asked = { at: at.toISOString(), from, macs, outcome };
  const full = given.machine ? { ...asked, machine: given.machine } : asked;
  await remember(full, given.arming, options);
  options.onRequest?.(full);
  return given;
}

/** What cannot be remembered is not handed out either: the machine may ask again when the fault is mended. */
async function remember(
  asked: Asked,
  spent: Arming | undefined,
  { folder }: InstallServerOptions,
): Promise<void> {
  try {
    await new Requests(folder).record(asked);
  } catch (error) {
    if (spent) await new Armings(folder).giveBack(spent);
    throw error;
  }
}

/** Everything is read before the arming is spent: what is missing here is no reason to arm again. */
async function decide(options: InstallServerOptions, macs: string[], from: string): Promise<Reply> {
  const armings = new Armings(options.folder, options.planned);
  const claim = await armings.claim(macs, from);
  if (!('arming' in claim)) return refusal(claim.status, claim.reason, claim.machine);
  const { arming } = claim;
  const text = await jobOf(options, arming).catch((error: NodeJS.ErrnoException) => error);
  if (typeof text !== 'string') return refusal(404, notHere(arming, text), arming.name);
  if (await armings.take(arming)) return { status: 200, text, machine: arming.name, arming };
  return refusal(409, `${arming.name} has just received its config`, arming.name);
}

const refusal = (status: number, reason: string, machine?: string): Reply => ({
  ...{ status, text: `${reason}\n` },
  ...(machine && { machine }),
});

/** The stranger who asks need not know our folders. */
const notHere = ({ name }: Arming, { path, message }: NodeJS.ErrnoException): string =>
  `the workstation can't read ${path ? basename(path) : message}. Create the image and the config of ${name} first.`;

/** A word and its value a line, an empty line, the config: what a shell can take apart. */
async function jobOf(options: InstallServerOptions, arming: Arming): Promise<string> {
  const { configs, mirror } = options;
  // The router, the name servers, and the time servers may have changed since the machine was armed.
  const planned = options.planned().find(({ name }) => name === arming.name) ?? arming;
  const own = planned.own ?? (arming.own && (options.ownAddress?.(planned) ?? arming.own));
  const image = (file: string) => readFile(join(mirror.folder, IMAGE_PATH, file), 'utf8');
  const [sum, size] = await Promise.all([image('os.raw.zst.sha256'), image('os.raw.size')]);
  const made = await readFile(join(configs, `${arming.name}.ign`), 'utf8');
  const config = own ? withOwnAddress(made, own) : made;
  const lines = [
    `image ${mirror.url}/${IMAGE_PATH}/os.raw.zst`,
    `sha256 ${sum.slice(0, 64)}`,
    `size ${size.trim()}`,
  ];
  return `${jobLines({ ...arming, time: planned.time, osd: planned.osd, serial: planned.serial })}${lines.join('\n')}\n\n${config}`;
}

async function bodyOf(request: IncomingMessage, limit: number): Promise<string> {
  let text = '';
  for await (const chunk of request) {
    text += chunk;
    if (text.length > limit) return text.slice(0, limit);
  }
  return text;
}

/** A fault of ours, such as a full disk; nothing was handed out. curl asks again after it. */
const failure = (error: Error): Reply => {
  process.stderr.write(`a request failed: ${error.message}\n`);
  return { status: 500, text: 'the workstation has a problem, which its terminal shows\n' };
};
