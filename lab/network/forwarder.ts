/** Runs inside the lab. It gets a listening socket of the host from its parent, and connects each client to ADDRESS PORT. */
import { connect, type Server } from 'node:net';

const [host, port] = process.argv.slice(2) as [string, string];

process.once('message', (_message, handle) => {
  (handle as Server).on('connection', client => {
    const server = connect({ host, port: Number(port), allowHalfOpen: true, noDelay: true, keepAlive: true });
    client.setNoDelay().allowHalfOpen = true;
    client.on('error', () => server.destroy()).pipe(server);
    server.on('error', () => client.destroy()).pipe(client);
  });
  process.send?.('listening');
});
process.send?.('started');
