/** Does somebody tell the time? Most routers could, and many do not. */
import { createSocket } from 'node:dgram';

const CLIENT_OF_VERSION_4 = (4 << 3) | 3;
const PACKET_BYTES = 48;
const ASK_AGAIN_MS = 500;

/** Asks by NTP (RFC 5905), until there is an answer or the time is up. */
export function tellsTime(server: string, { port = 123, patienceMs = 2000 } = {}): Promise<boolean> {
  const question = Buffer.alloc(PACKET_BYTES);
  question[0] = CLIENT_OF_VERSION_4;
  const socket = createSocket('udp4');
  return new Promise(resolve => {
    const ask = () => socket.send(question, port, server, () => {}); // what cannot be sent is not answered
    const again = setInterval(ask, ASK_AGAIN_MS);
    const end = (told: boolean) => {
      clearInterval(again);
      clearTimeout(late);
      socket.close();
      resolve(told);
    };
    const late = setTimeout(end, patienceMs, false);
    socket.on('message', answer => answer.length >= PACKET_BYTES && end(true));
    socket.on('error', () => end(false));
    ask();
  });
}
