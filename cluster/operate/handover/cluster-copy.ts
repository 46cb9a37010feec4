/**
 * The copy of the state on the cluster's shared file system. The services of the step `away-services` start only if
 * `cluster.yaml` exists there, so renaming the plan turns the copy on and off.
 */
import { readdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '../../../base/shell-word.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { formatSums } from '../../../software/sums.ts';
import { filesBelow } from '../../pki/files.ts';
import { SHARED } from './bundles.ts';
import { anyControl, restartServices } from './in-cluster.ts';
import { asRoot, LIMIT_MS, type Remote } from './remote.ts';
import { checksumOf, PER_HOST, PLAN, RETURNED, SENT } from './state-files.ts';

const INACTIVE_PLAN = 'cluster.taken';
const CHECKSUMS = '.state-sums';
/** What the runner creates there. Steps leave secrets in these, too. */
const WORKING_FILES = ['cluster.env', 'work', 'jobs'];
const FLUSH = 'sync --file-system .';
/** Linux reports a failed write to the next flush, even if it was another program's, long ago. */
const FIRST_FLUSH = `${FLUSH} || ${FLUSH}`;

const script = (...commands: string[]): string =>
  asRoot(`install --directory --mode=0700 ${SHARED}`, `cd ${SHARED}`, ...commands);

const LIST = `for name in ${[PLAN, INACTIVE_PLAN, ...RETURNED].join(' ')}; do if test -e $name; then echo $name; fi; done`;

export class ClusterCopy {
  readonly machine: Remote;
  readonly #paths: StatePaths;

  private constructor(machine: Remote, paths: StatePaths) {
    this.machine = machine;
    this.#paths = paths;
  }

  static async connect(paths: StatePaths): Promise<ClusterCopy> {
    return new ClusterCopy(await anyControl(paths), paths);
  }

  async exists(): Promise<boolean> {
    return (await this.machine.run(script(LIST))).trim() !== '';
  }

  /** When this resolves, the files of `draft` are on Ceph's disks and verified, but no service uses them yet. */
  async store(draft: string): Promise<void> {
    renameSync(join(draft, PLAN), join(draft, INACTIVE_PLAN));
    const sums = Object.fromEntries(filesBelow(draft).map(name => [name, checksumOf(join(draft, name))!]));
    writeFileSync(join(draft, CHECKSUMS), formatSums(sums));
    await this.machine.send(
      [`--directory=${draft}`, ...readdirSync(draft)],
      script('tar --extract --file=- --no-same-owner', FLUSH, `sha256sum --check --quiet ${CHECKSUMS} >&2`),
      LIMIT_MS.state,
    );
  }

  async activate(): Promise<void> {
    await this.machine.run(script(`mv ${INACTIVE_PLAN} ${PLAN}`, FLUSH));
    await restartServices(this.#paths, this.machine);
  }

  /** Stops the services, so that nothing writes any more, and copies the state into a directory here. */
  async withdraw(into: string): Promise<void> {
    await this.machine.run(script(`if test -e ${PLAN}; then mv ${PLAN} ${INACTIVE_PLAN}; fi`, FIRST_FLUSH));
    await restartServices(this.#paths, this.machine);
    const options = [
      ...PER_HOST.map(pattern => `--exclude=${pattern}`),
      `--transform=s/^${INACTIVE_PLAN}/${PLAN}/`,
    ];
    await this.machine.fetch(
      script(`${LIST} | tar --create --file=- --anchored ${options.map(shellWord).join(' ')} --files-from=-`),
      into,
    );
  }

  /** The program and the software stay for the next time. They contain no secrets. */
  async remove(): Promise<void> {
    const names = [...SENT, ...WORKING_FILES, CHECKSUMS, INACTIVE_PLAN];
    await this.machine.run(script(`rm -rf ${names.join(' ')}`, FIRST_FLUSH), LIMIT_MS.state);
  }
}
