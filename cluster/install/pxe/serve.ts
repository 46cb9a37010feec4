/**
 * Starts expected machines from the network: dnsmasq tells them where their boot loader is, our server has the rest.
 * Who is expected is looked up each second, so `kfs install arm` in another terminal is enough, and a machine that has
 * received its config is no longer answered.
 */
import { chmod, copyFile, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { NETWORK_LOADERS } from '../../../software/os-image/loaders.ts';
import { type Dnsmasq, startDnsmasq } from './dnsmasq.ts';
import { type Expected, isExpected } from './expected.ts';
import { serveStartFiles } from './files.ts';
import { dhcpConfig, tftpConfig } from './proxy.ts';
import { type BootServer, GRUB_FIRST_PATH, grubFirst } from './scripts.ts';
import { tellerOf } from './tell.ts';

export interface StartOptions extends BootServer {
  /** CIDR of the machines' network. */
  subnet: string;
  /** Folder with vmlinuz and initrd. */
  folder: string;
  args: string;
  /** Folder of the boot loaders. */
  loaders: string;
  /** Who may start now. */
  expected(): Promise<Expected>;
  /** Name of a machine, for messages. */
  nameOf(mac: string): string | undefined;
  tell(line: string): void;
}

const LOOK_MS = 1000;

export interface Starting {
  /** Rejects when it can't go on. */
  ended: Promise<never>;
  close(): Promise<void>;
}

export async function startFromNetwork(options: StartOptions): Promise<Starting> {
  // dnsmasq runs as `nobody`, who may not get into the reader's TMPDIR.
  const run = await mkdtemp('/tmp/kfs-pxe-');
  const [loaders, dhcp, tftp] = ['loaders', 'dhcp.conf', 'tftp.conf'].map(name => join(run, name)) as Three;
  let expected = await options.expected();
  const tell = tellerOf(options);
  const files = await serveStartFiles({
    ...options,
    isExpected: mac => isExpected(expected, mac),
    onRequest: tell.file,
  });
  const servers: Dnsmasq[] = [];
  const look = async () => {
    const now = await options.expected();
    if (dhcpConfig(options, now) === dhcpConfig(options, expected)) return;
    expected = now;
    await writeFile(dhcp, dhcpConfig(options, expected));
    servers[0]?.again();
  };
  const timer = setInterval(() => void look().catch(error => options.tell(String(error))), LOOK_MS);
  const close = async () => {
    clearInterval(timer);
    await Promise.all(servers.map(server => server.stop()));
    await files.close();
    await rm(run, { recursive: true, force: true });
  };
  try {
    await putLoaders(options, loaders);
    await chmod(run, 0o711);
    await writeFile(dhcp, dhcpConfig(options, expected));
    await writeFile(tftp, tftpConfig(options, loaders));
    for (const config of [dhcp, tftp]) servers.push(await startDnsmasq(config, tell.dnsmasq));
  } catch (error) {
    await close();
    throw error;
  }
  const ended = Promise.race(servers.map(gone));
  ended.catch(() => {}); // nobody has to wait for it
  return { ended, close };
}

type Three = [string, string, string];

/** Into one folder, with the first lines for GRUB where it looks for them. */
async function putLoaders(options: StartOptions, folder: string): Promise<void> {
  await mkdir(dirname(join(folder, GRUB_FIRST_PATH)), { recursive: true });
  for (const name of NETWORK_LOADERS) await copyFile(join(options.loaders, name), join(folder, name));
  await writeFile(join(folder, GRUB_FIRST_PATH), grubFirst(options));
  for (const name of ['.', dirname(GRUB_FIRST_PATH)]) await chmod(join(folder, name), 0o755);
  for (const name of [...NETWORK_LOADERS, GRUB_FIRST_PATH]) await chmod(join(folder, name), 0o644);
}

async function gone(dnsmasq: Dnsmasq): Promise<never> {
  const status = await dnsmasq.ended;
  throw new KfsError('refused', `dnsmasq has ended with status ${status}`, {
    next: 'start the command again',
  });
}
