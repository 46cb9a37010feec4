/** A computer that has never seen the project: a minimal root, an ordinary user, a clean environment, an empty cache. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { CHECKOUT } from '../../runner/state.ts';
import { debianMirror } from '../../software/builder/mirror.ts';
import type { SuiteContext } from '../harness/suite.ts';

export type Kind = 'debian-13' | 'debian-12' | 'foreign';

/** How this host reaches the registries. */
const NETWORK = /^((https?|no)_proxy|GOPROXY|GOSUMDB|npm_config_registry)$/i;

const [AS_ROOT, ...AS_ROOT_WORDS] = process.getuid?.() === 0 ? ['env'] : ['sudo', '-n'];

function readmePackages(): string {
  const names = readFileSync(join(CHECKOUT, 'README.md'), 'utf8').match(/apt-get install ([\w -]+)/)?.[1];
  if (!names) throw new Error('the README names no packages');
  return names.trim().split(/ +/).join(',');
}

export class BareSystem {
  /** Not in /tmp, which may be in memory. */
  readonly #folder = mkdtempSync('/var/tmp/kfs-bare-');
  readonly #root = join(this.#folder, 'root');
  readonly #kind: Kind;
  readonly #context: SuiteContext;
  #isPublished = false;

  constructor(kind: Kind, context: SuiteContext) {
    this.#kind = kind;
    this.#context = context;
  }

  /** The reader clones the last commit of `checkout`. */
  async make(checkout = CHECKOUT): Promise<void> {
    this.#isPublished = checkout !== CHECKOUT;
    const { archive, options } = await debianMirror();
    const words = [
      this.#root,
      this.#kind,
      archive,
      checkout,
      readmePackages(),
      ...options.map(option => `--aptopt=${option}`),
    ];
    await execa(AS_ROOT!, [...AS_ROOT_WORDS, 'bash', join(import.meta.dirname, 'make-root.sh'), ...words], {
      cancelSignal: this.#context.signal,
    });
  }

  /** Ending its standard input ends all that it has started. */
  start(script: string) {
    const { output, signal } = this.#context;
    const env = Object.entries(process.env).flatMap(([name, value]) =>
      NETWORK.test(name) ? [`${name}=${value}`] : [],
    );
    // The book may name its repository, and no test contacts a forge.
    if (!this.#isPublished) env.push('KFS_RELEASES=none');
    if (process.env.NODE_EXTRA_CA_CERTS) env.push('NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt');
    const enter = ['bash', join(import.meta.dirname, 'enter.sh'), this.#root, `exec 2>&1; ${script}`, ...env];
    const child = execa(
      AS_ROOT!,
      [...AS_ROOT_WORDS, 'unshare', '--mount', '--pid', '--fork', '--kill-child', ...enter],
      {
        stdout: ['pipe', { file: join(output, `${this.#kind}.log`), append: true }],
        stderr: 'inherit',
        reject: false,
      },
    );
    const end = () => child.stdin.end();
    signal.addEventListener('abort', end);
    void child.then(() => signal.removeEventListener('abort', end));
    return child;
  }

  /** Resolves with what the script has printed, if it succeeds. */
  async run(script: string): Promise<string> {
    const { exitCode, stdout } = await this.start(script);
    if (exitCode !== 0) throw new Error(`${script} ended with status ${exitCode}:\n${stdout.slice(-3000)}`);
    return stdout;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#context.keep) process.stdout.write(`The system stays in ${this.#root}\n`);
    else await execa(AS_ROOT!, [...AS_ROOT_WORDS, 'rm', '-rf', '--one-file-system', this.#folder]);
  }
}
