/**
 * Gives a test's sshd the programs that a watch calls. `kfs-status` is the book's own script. etcd, Ceph, and the API
 * server need a lab, so their stand-ins repeat what they have answered there.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceFile } from '../../../../base/replace-file.ts';
import { shellQuote } from '../../../../base/shell-word.ts';
import type { TestSshd } from '../../../../runner/machine/testing/sshd.ts';
import { CHECKOUT } from '../../../../runner/state.ts';
import { answer } from './answers.ts';

export class Programs {
  readonly #dir: string;

  /** A machine that has its operating system and nothing else. */
  constructor({ dir }: TestSshd) {
    this.#dir = dir;
    this.#program('sudo', 'shift; exec "$@"');
    for (const name of ['ip', 'curl', 'systemctl', 'ceph']) this.#program(name, 'exit 1');
  }

  hasAddress(address: string | undefined): void {
    this.#prints('ip', address ? answer('ip.txt').replace('10.77.0.10/', `${address}/`) : '');
  }

  runsEtcd(isLeader: boolean): void {
    this.#prints(
      'curl',
      answer('metrics.txt').replace(/^(etcd_server_is_leader) \d/m, `$1 ${Number(isLeader)}`),
    );
  }

  runsCeph(): void {
    this.#program('systemctl', 'exit 0');
    this.#prints('ceph', answer('ceph.txt'));
  }

  hasStatus(): void {
    const page = readFileSync(join(CHECKOUT, 'content/docs/one-machine/base-snapshots.mdx'), 'utf8');
    const script = /\/usr\/local\/sbin\/kfs-status <<'EOF'\n(.*?)^EOF$/ms.exec(page)![1]!;
    mkdirSync(join(this.#dir, 'status.d'), { recursive: true });
    for (const [, name, text] of answer('status.txt').matchAll(/^ok +(\S+) +(.*)$/gm))
      this.test(name!, true, text!);
    this.#program('kfs-status', script.replaceAll('/etc/kfs', this.#dir));
  }

  test(name: string, passes: boolean, text: string): void {
    writeFileSync(
      join(this.#dir, 'status.d', `${name}.sh`),
      `printf '%s\\n' ${shellQuote(text)}; ${passes}\n`,
    );
  }

  #prints(name: string, text: string): void {
    this.#program(name, `cat > /dev/null; printf %s ${shellQuote(text)}`);
  }

  #program(name: string, script: string): void {
    replaceFile(join(this.#dir, 'bin', name), `#!/bin/sh\n${script}\n`, 0o755);
  }
}
