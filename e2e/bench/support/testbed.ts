/** Starts the rig and an sshd behind it, in a temporary folder; ends and removes both. */
import { join } from 'node:path';
import { execa } from 'execa';
import { masterArgv } from '../../../runner/machine/argv.ts';
import { TestSshd } from '../../../runner/machine/testing/sshd.ts';
import { firstLine } from '../../support/first-line.ts';

export type Testbed = Awaited<ReturnType<typeof openTestbed>>;

export async function openTestbed() {
  const sshd = await TestSshd.start();
  const children: { end(): Promise<unknown> }[] = [];

  /** Resolves with the first line of a program that ends when its input does. */
  function launch(program: string, argv: string[]): Promise<string> {
    const child = execa(program, argv, { stderr: 'inherit' });
    children.unshift({ end: () => Promise.allSettled([child.stdin.end(), child]) });
    return firstLine(child.stdout);
  }

  const socket = join(sshd.dir, 'peer');
  await launch('ssh', masterArgv(sshd, socket, 'echo up; exec cat >/dev/null'));
  return {
    sshd,
    /** A shared connection beside the runner's, for plain ssh. */
    socket,
    /** Resolves with the rig's address. */
    startRig: () =>
      launch(process.execPath, [join(import.meta.dirname, 'rig.ts'), sshd.dir, sshd.configFile, sshd.name]),
    async [Symbol.asyncDispose]() {
      for (const child of children) await child.end();
      await sshd.stop();
    },
  };
}
