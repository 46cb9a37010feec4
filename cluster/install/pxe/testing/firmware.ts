/**
 * Asks as a PC's firmware does when it starts from the network: `node firmware.ts PATIENCE MAC/ARCHITECTURE[/ipxe]…`, the
 * patience in milliseconds. Prints a line for each: the server and the file that it was told, or nothing when nobody
 * answered. Firmware with UEFI asks a second time, at port 4011.
 */
import { createSocket } from 'node:dgram';

const [patience, ...machines] = process.argv.slice(2);

interface Firmware {
  mac: string;
  architecture: number;
  ipxe: boolean;
}

interface Offer {
  server: string;
  file: string;
}

const option = (code: number, ...bytes: number[]): Buffer => Buffer.from([code, bytes.length, ...bytes]);
const text = (value: string): number[] => [...Buffer.from(value)];

function packet({ mac, architecture, ipxe }: Firmware, type: number, own: number[]): Buffer {
  const head = Buffer.alloc(236);
  head.set([1, 1, 6, 0, 0x12, 0x34, 0x56, 0x78]);
  head.writeUInt16BE(0x8000, 10); // answer by broadcast
  head.set(own, 12);
  head.set(Buffer.from(mac.replaceAll(':', ''), 'hex'), 28);
  const kind = String(architecture).padStart(5, '0');
  const options = [
    option(53, type),
    option(60, ...text(`PXEClient:Arch:${kind}:UNDI:003016`)),
    option(93, 0, architecture),
    option(94, 1, 3, 16),
    option(97, 0, ...Array.from({ length: 16 }, (_, index) => index)),
    option(55, 1, 3, 43, 54, 60, 66, 67),
    ...(ipxe ? [option(175, 19, 1, 1)] : []),
  ];
  return Buffer.concat([head, Buffer.from([99, 130, 83, 99]), ...options, Buffer.from([255])]);
}

const until = (bytes: Buffer): string => bytes.toString('latin1').split('\0')[0]!;

function ask(question: Buffer, port: number, address: string): Promise<Offer | undefined> {
  return new Promise((resolve, reject) => {
    const socket = createSocket({ type: 'udp4', reuseAddr: true });
    const end = (offer?: Offer) => {
      clearTimeout(timer);
      socket.close(() => resolve(offer));
    };
    const timer = setTimeout(end, Number(patience));
    socket.on('error', reject);
    socket.on('message', bytes => {
      const file = until(bytes.subarray(108, 236));
      // Other answers offer only an address.
      if (file || bytes.includes('PXEClient')) end({ server: bytes.subarray(20, 24).join('.'), file });
    });
    socket.bind(68, () => {
      socket.setBroadcast(true);
      socket.send(question, port, address);
    });
  });
}

const DISCOVER = 1;
const REQUEST = 3;

async function start(firmware: Firmware): Promise<Offer | undefined> {
  const offer = await ask(packet(firmware, DISCOVER, [0, 0, 0, 0]), 67, '255.255.255.255');
  if (!offer || offer.file) return offer;
  return ask(packet(firmware, REQUEST, [10, 77, 0, 50]), 4011, offer.server);
}

for (const machine of machines) {
  const [mac = '', architecture, loader] = machine.split('/');
  const told = await start({ mac, architecture: Number(architecture), ipxe: loader === 'ipxe' });
  process.stdout.write(told ? `${told.server} ${told.file}\n` : '\n');
}
