/** The stick: what installs the image on the machines of the plan, as one file to write to any USB stick. */
import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import { chmod, copyFile, mkdir, mkdtemp, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { KfsError } from '../../base/errors.ts';
import { ensureBuilder } from '../builder/builder.ts';
import { needSpace, type Report } from '../builder/cache.ts';
import { imageDigest } from './digests.ts';
import { type Job, jobLines } from './job.ts';
import { ensureLoaders } from './loaders.ts';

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
  const builder = await ensureBuilder(report, signal);
  const configs = await mkdtemp(join(tmpdir(), 'kfs-stick-'));
  const draft = `${out}.making`;
  try {
    await mkdir(draft, { recursive: true, mode: 0o700 });
    for (const machine of machines) {
      const { mac, config } = machine;
      const made = `made ${Math.floor(Date.now() / 1000)}\n`;
      await writeFile(join(configs, `${stickName(mac)}.job`), `${jobLines(machine)}${made}`);
      await copyFile(config, join(configs, `${stickName(mac)}.ign`));
    }
    tell(10, `for ${machines.map(({ name }) => name).join(', ') || 'any machine'}`);
    const binds = [
      { from: import.meta.dirname, to: '/src' },
      { from: image, to: '/image' },
      { from: configs, to: '/machines' },
      { from: draft, to: '/out' },
      { from: await ensureLoaders(report, signal), to: '/loaders' },
    ];
    await builder.run(['bash', '/src/stick.sh', purpose], {
      binds,
      cwd: '/out',
      what: 'making the stick',
      signal,
    });
    await chmod(join(draft, 'stick.img'), 0o600);
    await rename(join(draft, 'stick.img'), out);
    tell(100, out);
  } finally {
    await rm(configs, { recursive: true, force: true });
    await rm(draft, { recursive: true, force: true });
  }
}

/** The function resolves with the digest of a file on the stick. A missing file counts as empty. */
async function readerOf(stick: string): Promise<(file: string, filter?: string) => Promise<string>> {
  const builder = await ensureBuilder();
  const binds = [{ from: dirname(resolve(stick)), to: '/stick' }];
  return async (file, filter = 'cat') => {
    const script = `mcopy -n -i "/stick/$1@@2M" "::/$2" - 2>/dev/null | ${filter} | sha256sum`;
    const command = ['sh', '-c', script, 'sh', basename(stick), file];
    return (await builder.run(command, { binds, what: `reading ${stick}` })).output.slice(0, 64);
  };
}

/** The installer leaves this mark as its last act. */
export async function hasInstalled(stick: string, mac: string): Promise<boolean> {
  const read = await readerOf(stick);
  return (await read(`machines/${stickName(mac)}.done`)) !== NOTHING;
}

/** What is wrong with a stick; empty when it holds the image and a config (or the mark of a done installation) for each machine. */
export async function verifyStick(stick: string, image: string, machines: StickMachine[]): Promise<string[]> {
  if (!existsSync(stick)) return ["the file doesn't exist"];
  const read = await readerOf(stick);
  const wrong: string[] = [];
  if ((await read('os.raw.zst')) !== (await imageDigest(image)))
    wrong.push('its image differs from the one that you built');
  for (const machine of machines) {
    const { name, mac, config } = machine;
    const own = createHash('sha256')
      .update(await readFile(config))
      .digest('hex');
    const done = await read(`machines/${stickName(mac)}.done`);
    if ((await read(`machines/${stickName(mac)}.ign`)) !== own && done === NOTHING)
      wrong.push(`no config of ${name}`);
    else if (done === NOTHING) {
      const job = await read(`machines/${stickName(mac)}.job`, "sed '/^made /d'");
      if (job !== createHash('sha256').update(jobLines(machine)).digest('hex'))
        wrong.push(`the plan for ${name} has changed`);
    }
  }
  return wrong;
}

const NOTHING = createHash('sha256').digest('hex');
