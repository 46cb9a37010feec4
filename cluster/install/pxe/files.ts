/** Serves the installer to the boot loaders over plain HTTP: only to machines that are expected, and nothing secret. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import sirv from 'sirv';
import { listen } from '../../../software/listen.ts';
import { type BootServer, grubStart, ipxeFirst, ipxeStart } from './scripts.ts';

export interface FileServerOptions extends BootServer {
  /** Folder with vmlinuz and initrd. */
  folder: string;
  /** The kernel's arguments. */
  args: string;
  isExpected(mac: string): boolean;
  /** Told which machine has asked for which file, and whether it gets it. */
  onRequest(mac: string, file: string, given: boolean): void;
}

const FILE = /^\/expected\/((?:[0-9a-f]{2}:){5}[0-9a-f]{2})\/(start\.ipxe|grub\.cfg|vmlinuz|initrd)$/;

/** Throws when the port is taken. */
export async function serveStartFiles(options: FileServerOptions): Promise<{ close(): Promise<void> }> {
  const { address, port, folder } = options;
  const files = sirv(folder, { dev: true });
  const server = createServer((request, response) => answer(request, response, options, files));
  return listen(server, address, port);
}

function answer(
  request: IncomingMessage,
  response: ServerResponse,
  options: FileServerOptions,
  files: ReturnType<typeof sirv>,
): void {
  const missing = () => void response.writeHead(404).end('not for you\n');
  const reads = request.method === 'GET' || request.method === 'HEAD';
  const [, mac, file] = FILE.exec(decoded(request.url ?? '')) ?? [];
  if (reads && request.url === '/first.ipxe') {
    response.end(ipxeFirst(options));
  } else if (reads && mac && file) {
    const given = options.isExpected(mac);
    // A boot loader may fetch a file in parts.
    if (request.method === 'GET' && !request.headers.range) options.onRequest(mac, file, given);
    const script = SCRIPTS[file];
    request.url = `/${file}`;
    if (!given) missing();
    else if (script) response.end(script(options, mac, options.args));
    else files(request, response, missing);
  } else missing();
}

const SCRIPTS: Record<string, typeof ipxeStart> = { 'start.ipxe': ipxeStart, 'grub.cfg': grubStart };

/** Some write the colons of the MAC address as %3A. */
const decoded = (url: string): string => url.replace(/%3a/gi, ':').toLowerCase();
