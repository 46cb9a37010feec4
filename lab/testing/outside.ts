/**
 * A stand-in for the world around a lab, for tests that run in network and mount namespaces of their own. Every address
 * is local there, so whatever the lab's uplink sends arrives at the test.
 */
import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { findProgram } from '../../base/host-packages.ts';

export const PORT = 7007;
/** The address of every name. */
export const PUBLIC = '11.0.0.1';

export async function standInForOutside(folder: string): Promise<{ received: string[]; close(): void }> {
  assert.deepEqual(networkInterfaces(), {}, 'the stand-in needs an empty network namespace');
  const input = 'link set lo up\nroute add local default dev lo\n';
  await execa(findProgram('ip')!, ['-batch', '-'], { input });
  writeFileSync(join(folder, 'resolv.conf'), 'nameserver 127.0.0.1\n');
  await execa('mount', ['--bind', join(folder, 'resolv.conf'), '/etc/resolv.conf']);
  const flags = ['--no-daemon', '--no-resolv', '--conf-file=/dev/null', `--address=/#/${PUBLIC}`];
  const dns = execa(findProgram('dnsmasq')!, flags, { reject: false });
  await once(dns.stderr, 'data');
  const received: string[] = [];
  const socket = createSocket('udp4', message => received.push(String(message)));
  await once(socket.bind(PORT), 'listening');
  return {
    received,
    close: () => {
      socket.close();
      dns.kill();
    },
  };
}
