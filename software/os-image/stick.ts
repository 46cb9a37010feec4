/** The stick: what installs the image on the machines of the plan, as one file to write to any USB stick. */
import { createHash } from 'node:crypto';
import { createReadStream, createWriteStream, existsSync, statSync } from 'node:fs';
import { copyFile, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { createZstdDecompress } from 'node:zlib';
import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { needSpace, type Report } from '../builder/cache.ts';
import { run } from '../builder/process.ts';
import { borrowTools } from '../builder/tools.ts';
import { imageDigest } from './digests.ts';
import { type Job, jobLines } from './job.ts';

export interface StickMachine extends Job {
  mac: string;
  /** Its Ignition config. */
  config: string;
}

export interface StickOptions {
  /** Folder of the image. */
  image: string;
  machines: StickMachine[];
  /** The file to make; whoever can read it has the machines' host keys. */
  out: string;
  report?: Report;
  signal?: AbortSignal;
}

/** Names of a machine's files on the stick: FAT knows no colons. */
const stickName = (mac: string): string => mac.toLowerCase().replaceAll(':', '-');

/** mcopy's option for the stick's file system, which begins behind GRUB's partition. */
const onStick = (stick: string): string[] => ['-i', `${stick}@@2M`];

const OF_IMAGE = {
  report: ['vmlinuz', 'initrd'],
  install: ['vmlinuz', 'initrd', 'os.raw.zst', 'os.raw.zst.sha256', 'os.raw.size'],
};

export const makeStick = (options: StickOptions): Promise<void> => make('install', options);

/** It has neither the image nor a config, so it can install nothing, and is no secret. */
export const makeReportStick = (options: Omit<StickOptions, 'machines'>): Promise<void> =>
  make('report', { ...options, machines: [] });

async function make(purpose: 'install' | 'report', options: StickOptions): Promise<void> {
  const { image, machines, report, signal } = options;
  const out = resolve(options.out);
  if (statSync(out, { throwIfNoEntry: false })?.isFile() === false)
    throw new KfsError('usage', `${out} isn't an ordinary file`, {
      next: 'name a file, and then copy that to the stick with dd',
    });
  for (const { name, config } of machines) {
    if (existsSync(config)) continue;
    throw new KfsError('image-failed', `${name} has no config in ${config}`, { next: 'kfs image config' });
  }
  const tell = (done: number, text: string) => report?.({ phase: 'stick', done, total: 100, text });
  await mkdir(dirname(out), { recursive: true, mode: 0o700 });
  await needSpace(
    dirname(out),
    2 * 2 ** 30,
    'the stick',
    'free some space there, or choose another place with --out FILE',
  );
  await borrowTools(['mcopy'], report, signal);
  const draft = `${out}.making`;
  const [stick, configs] = [join(draft, 'stick.img'), join(draft, 'machines')];
  try {
    await rm(draft, { recursive: true, force: true });
    await mkdir(configs, { recursive: true, mode: 0o700 });
    const now = Math.floor(Date.now() / 1000);
    await writeFile(join(draft, 'made'), `${now}\n`);
    for (const machine of machines) {
      const { mac, config } = machine;
      await writeFile(join(configs, `${stickName(mac)}.job`), `${jobLines(machine)}made ${now}\n`);
      await copyFile(config, join(configs, `${stickName(mac)}.ign`));
    }
    tell(10, `for ${machines.map(({ name }) => name).join(', ') || 'any machine'}`);
    await pipeline(
      createReadStream(join(image, `${purpose}-stick.img.zst`)),
      createZstdDecompress({ chunkSize: 2 ** 20 }),
      createWriteStream(stick, { mode: 0o600 }),
    );
    const files = [...OF_IMAGE[purpose].map(name => join(image, name)), join(draft, 'made')];
    if (purpose === 'install') files.push(configs);
    await run(['mcopy', '-s', '-Q', ...onStick(stick), ...files, '::/'], {
      what: 'making the stick',
      signal,
    });
    await rename(stick, out);
    tell(100, out);
  } finally {
    await rm(draft, { recursive: true, force: true });
  }
}

/** Reads the stick's files. A missing one counts as empty. */
async function readerOf(stick: string) {
  await borrowTools(['mcopy']);
  const words = (file: string) => ['-n', ...onStick(stick), `::/${file}`, '-'];
  const options = { reject: false, stripFinalNewline: false };
  return {
    text: async (file: string) => (await execa('mcopy', words(file), options)).stdout,
    async digest(file: string) {
      const hash = createHash('sha256');
      const child = execa('mcopy', words(file), { ...options, buffer: false, stderr: 'ignore' });
      for await (const bytes of child.stdout) hash.update(bytes);
      await child;
      return hash.digest('hex');
    },
  };
}

/** The installer leaves this mark as its last act. */
export async function hasInstalled(stick: string, mac: string): Promise<boolean> {
  const read = await readerOf(stick);
  return (await read.text(`machines/${stickName(mac)}.done`)) !== '';
}

/** What is wrong with a stick; empty when it holds the image and a config (or the mark of a done installation) for each machine. */
export async function verifyStick(stick: string, image: string, machines: StickMachine[]): Promise<string[]> {
  if (!existsSync(stick)) return ["the file doesn't exist"];
  const read = await readerOf(stick);
  const wrong: string[] = [];
  if ((await read.digest('os.raw.zst')) !== (await imageDigest(image)))
    wrong.push('its image differs from the one that you built');
  for (const machine of machines) {
    const { name, mac, config } = machine;
    const own = (ending: string) => read.text(`machines/${stickName(mac)}.${ending}`);
    const wanted = await readFile(config, 'utf8');
    if ((await own('done')) !== '') continue;
    if ((await own('ign')) !== wanted) wrong.push(`no config of ${name}`);
    else if ((await own('job')).replace(/^made .*\n/m, '') !== jobLines(machine))
      wrong.push(`the plan for ${name} has changed`);
  }
  return wrong;
}
