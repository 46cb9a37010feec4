/**
 * Renews addresses as devices do, with a request to their server alone: `node renew.ts SERVER ADDRESS…`. Prints a line for
 * each, with the address that it got, the one by which the server calls itself, and the DNS servers. A device's MAC address
 * is 02:00 and the four bytes of its address.
 */
import { createSocket } from 'node:dgram';
import { once } from 'node:events';

const [server, ...devices] = process.argv.slice(2);
const PATIENCE_MS = 10_000;
const OPTIONS = 240;
const [DNS_SERVERS, SERVER_IDENTIFIER, END] = [6, 54, 255];

function optionOf(answer: Buffer, code: number): Buffer {
  for (let at = OPTIONS; at < answer.length && answer[at] !== END; at += 2 + answer[at + 1]!)
    if (answer[at] === code) return answer.subarray(at + 2, at + 2 + answer[at + 1]!);
  return Buffer.alloc(0);
}

const addresses = (bytes: Buffer): string => bytes.join('.').replace(/((?:\d+\.){3}\d+)\./g, '$1 ');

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
    const [from, names] = [SERVER_IDENTIFIER, DNS_SERVERS].map(code => addresses(optionOf(answer, code)));
    return `${addresses(answer.subarray(16, 20))} from ${from}, names from ${names}`;
  } catch {
    return `no answer for ${device}`;
  } finally {
    socket.close();
  }
}

process.stdout.write(`${(await Promise.all(devices.map(renew))).join('\n')}\n`);
