/**
 * Renews addresses as devices do, with a request to their server alone: `node renew.ts SERVER ADDRESS…`. Prints a line for
 * each, with the address that it got, and the one by which the server calls itself.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const [server, ...devices] = process.argv.slice(2);
const PATIENCE_MS = 10_000;
const OPTIONS = 240;
const SERVER_IDENTIFIER = Buffer.from([54, 4]);

async function renew(device: string): Promise<string> {
  const own = device.split('.').map(Number);
  const request = Buffer.alloc(OPTIONS + 4);
  request.set([1, 1, 6, 0, ...own]);
  request.set(own, 12);
  request.set([2, 0, ...own], 28); // its MAC address
  request.set([99, 130, 83, 99, 53, 1, 3, 255], OPTIONS - 4);
  const socket = createSocket('udp4').bind(68, device);
  socket.send(request, 67, server);
  try {
    const [answer] = await once(socket, 'message', { signal: AbortSignal.timeout(PATIENCE_MS) });
    const at = (place: number) => answer.subarray(place, place + 4).join('.');
    return `${at(16)} from ${at(answer.indexOf(SERVER_IDENTIFIER, OPTIONS) + 2)}`;
  } catch {
    return `no answer for ${device}`;
  } finally {
    socket.close();
  }
}

process.stdout.write(`${(await Promise.all(devices.map(renew))).join('\n')}\n`);
