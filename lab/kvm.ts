/**
 * Does KVM work here? The file says little: there are hosts whose /dev/kvm kills a stock kernel. So one is booted
 * until it looks for its first program; the answer is kept for this host and this boot of it.
 */
import { accessSync, constants, existsSync, readFileSync } from 'node:fs';
import { mkdir, mkdtempDisposable, readdir, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { readJsonIfIntact } from '../base/json-file.ts';
import { replaceFile } from '../base/replace-file.ts';
import { APT_IN_TMP } from '../software/builder/apt.ts';
import { ensureBuilder } from '../software/builder/builder.ts';
import { cached, cacheFolder, digestOf, type Report } from '../software/builder/cache.ts';
import type { Emulator } from './machine/qemu.ts';

const answerSchema = z.object({ works: z.boolean(), why: z.string() });
export type KvmAnswer = z.infer<typeof answerSchema>;

const LIMIT_MS = 30_000;

export async function kvmWorks(
  emulator: Emulator,
  report: Report = () => {},
  signal?: AbortSignal,
): Promise<KvmAnswer> {
  const closed = kvmClosed();
  if (closed) return { works: false, why: closed };
  const boot = readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').trim();
  const file = cacheFolder('kvm', digestOf(boot, emulator.argv.join(' ')));
  const known = readJsonIfIntact(file, answerSchema);
  if (known) return known;
  report({ phase: 'kvm', done: 0, total: 1, text: 'trying KVM with a stock kernel' });
  const answer = judge(await tryBoot(emulator, await stockKernel(report, signal)));
  replaceFile(file, JSON.stringify(answer));
  return answer;
}

/** Why KVM isn't even tried, or undefined. */
export function kvmClosed(setting = process.env.KFS_LAB_KVM): string | undefined {
  if (setting === 'off') return 'KFS_LAB_KVM is off';
  if (setting && setting !== 'auto')
    throw new KfsError('usage', `KFS_LAB_KVM is ${setting}, but must be off or auto`, {
      next: 'to run QEMU without KVM: export KFS_LAB_KVM=off',
    });
  if (!existsSync('/dev/kvm')) return 'there is no /dev/kvm';
  try {
    accessSync('/dev/kvm', constants.R_OK | constants.W_OK);
    return undefined;
  } catch {
    return "this user can't open /dev/kvm (add yourself to the group that owns it)";
  }
}

/** A kernel without a disk has come far enough when it panics for want of a root file system. */
export function judge(output: string): KvmAnswer {
  if (/Unable to mount root fs|No working init found|Run \/init/.test(output)) {
    return { works: true, why: 'a stock kernel boots with KVM' };
  }
  const told = output.match(
    /KVM internal error[^\r\n]*|Kernel panic[^\r\n]*|[^\r\n]*failed to initialize kvm[^\r\n]*/i,
  )?.[0];
  return { works: false, why: `a stock kernel doesn't boot with KVM: ${told ?? 'the test boot timed out'}` };
}

async function tryBoot(emulator: Emulator, kernel: string): Promise<string> {
  const processor = ['-accel', 'kvm', '-cpu', 'host'];
  const devices = ['-m', '512', '-nodefaults', '-display', 'none', '-serial', 'stdio'];
  const boot = ['-no-reboot', '-kernel', kernel, '-append', 'console=ttyS0 panic=-1'];
  const [program, ...before] = emulator.argv;
  const child = execa(program!, [...before, ...processor, ...devices, ...boot], {
    env: emulator.env,
    all: true,
    buffer: false,
    reject: false,
    timeout: LIMIT_MS,
    killSignal: 'SIGKILL',
  });
  let output = '';
  child.all.on('data', (bytes: Buffer) => {
    output += bytes.toString('latin1');
    if (/KVM internal error/.test(output)) child.kill();
  });
  await child;
  return output;
}

/** Debian's kernel for virtual machines, unpacked from its package. */
async function stockKernel(report: Report, signal?: AbortSignal): Promise<string> {
  const builder = await ensureBuilder(report, signal);
  const make = async (draft: string) => {
    await using out = await mkdtempDisposable(join(tmpdir(), 'kfs-kernel-'));
    const binds = [{ from: out.path, to: '/out' }];
    await builder.run(['bash', '-euo', 'pipefail', '-c', FETCH], {
      binds,
      cwd: '/out',
      what: 'fetching a stock kernel',
    });
    await mkdir(draft, { recursive: true });
    const name = (await readdir(join(out.path, 'boot'))).find(entry => entry.startsWith('vmlinuz'))!;
    await writeFile(join(draft, 'vmlinuz'), readFileSync(join(out.path, 'boot', name)));
  };
  const path = cacheFolder('stock-kernel', builder.id);
  return join(await cached({ path, what: 'a stock kernel', space: 2 ** 30, report, make }), 'vmlinuz');
}

const FETCH = `
${APT_IN_TMP}
apt-get -q update
name=$(apt-cache depends linux-image-cloud-amd64 |
  sed -n 's/^ *Depends: \\(linux-image-[^ ]*\\)/\\1/p' | head -1)
apt-get -q download "$name"
dpkg-deb -x ./*.deb .`;
