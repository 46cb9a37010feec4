/** What the tests and the benchmark of the lab share. */
import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, type TestContext } from 'node:test';
import { execa, type Options } from 'execa';
import { replaceFile } from '../../base/replace-file.ts';
import { eventually } from '../../base/testing/eventually.ts';
import { tempFolder } from '../../base/testing/temp-folder.ts';
import { ensureTestImage } from '../image/test-image.ts';
import { Lab } from '../lab.ts';
import type { BootFile } from '../machine/boot.ts';
import { machinePaths } from '../paths.ts';
import { probe } from '../probe.ts';
import { type Backend, type LabPlan, proposePlan, readPlan } from '../spec.ts';
import { insideLabArgv } from '../ssh.ts';

/** A first boot on a loaded machine. */
export const BOOT_LIMIT_MS = 240_000;

const lacks = probe().find(finding => finding.needed && !finding.ok);
/** For `skip` of a test: the reason, where no lab can be. */
export const noLab: string | false = lacks ? `this host can't run a lab: ${lacks.why}` : false;

/** A lab that is closed whichever command starts it, so that a test's packets never reach the host's network. */
export function closedLab(dir: string): Lab {
  const lab = new Lab(dir);
  replaceFile(lab.paths.closed, '', 0o600);
  return lab;
}

export async function planOf(folder: string, count: number, backend: Backend = 'uml'): Promise<LabPlan> {
  const file = join(folder, 'cluster.yaml');
  await writeFile(file, proposePlan(count, backend, 'lab/ssh_config'));
  return readPlan(file);
}

/** Runs a command on a machine of the test image, as root, by the image's key and under its pinned host key. */
export async function sshTo(lab: Lab, image: string, name: string, command: string): Promise<string> {
  const boot = JSON.parse(await readFile(join(image, 'boot.json'), 'utf8')) as BootFile;
  const known = join(lab.paths.root, 'known_hosts');
  await writeFile(known, `${name} ${boot.ssh!.knownHosts}\n`);
  const options = [`UserKnownHostsFile=${known}`, `IdentityFile=${join(image, 'key')}`, 'BatchMode=yes'];
  const flags = options.flatMap(option => ['-o', option]);
  const { stdout } = await execa('ssh', ['-F', lab.paths.sshConfig, ...flags, '-l', 'root', name, command], {
    stdin: 'ignore',
  });
  return stdout.trim();
}

export async function switchOn(lab: Lab, name: string, limitMs = BOOT_LIMIT_MS): Promise<void> {
  await lab.power(name, 'on');
  await lab.waitForSsh(name, limitMs);
}

let testImage: Promise<string> | undefined;
export const SMALL = { memory: 512, disk: 2, data: 1 };

/** A closed lab in a directory of its own. Both are gone after the test, or without `t` after the suite. */
export function testLab(t?: TestContext) {
  (t ?? { after }).after(() => lab.down({ erase: true }));
  const folder = tempFolder(t);
  const lab = closedLab(join(folder, 'lab'));
  const image = () => (testImage ??= ensureTestImage());
  return {
    folder,
    lab,
    ssh: async (name: string, command: string) => sshTo(lab, await image(), name, command),
    /** Brings the lab up with small machines, and starts the test image on each. */
    async boot(count = 1, settings: Parameters<Lab['up']>[0]['settings'] = {}): Promise<void> {
      const plan = await planOf(folder, count, settings.backend);
      await lab.up({ plan, settings: { image: await image(), ...SMALL, ...settings } });
      await Promise.all(plan.machines.map(({ name }) => switchOn(lab, name)));
    },
  };
}

/** Waits until a machine's console has shown this. */
export function logged(lab: Lab, name: string, what: RegExp, timeout = BOOT_LIMIT_MS) {
  const look = async () =>
    what.exec(await readFile(machinePaths(lab.paths, name).log, 'utf8').catch(() => ''));
  return eventually(look, timeout, 200).catch(() => assert.fail(`${name} didn't say ${what}`));
}

/** Runs a program in the lab's network. */
export async function inside(lab: Lab, argv: string[], options: Options = {}) {
  const [program, ...words] = insideLabArgv(await lab.insidePid(), argv);
  return String((await execa(program!, words, options)).stdout);
}
