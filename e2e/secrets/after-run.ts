/** After a full run: no secret is in what the runner keeps, in what the machine logs, or was on a command line. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { StatePaths } from '../../runner/state.ts';
import type { BookLab } from '../book/book-lab.ts';
import { goOn } from '../book/trial.ts';
import { type ArgvWatch, watchArguments } from './argv-watch.ts';
import { secretsOfList } from './cluster.ts';
import { searchFor } from './search.ts';
import { FILES_WITH_SECRETS, secretsOfMachine, secretsOfState } from './values.ts';

const MACHINE = 'n1';

/** Where the machine writes down what happens, and what each prints. */
const LOGS = {
  "the machine's journal": 'journalctl --no-pager --output=export',
  'the spool of steps on the machine': 'find /home -path "*/.local/state/kfs/*" -type f -exec cat {} +',
  '/var/log': 'find /var/log -type f ! -name "*.journal" -exec cat {} +',
};

/** The exception in SECURITY.md: `ceph-volume` logs the login for a disk's key, and passes it to LVM. */
const isKnown = (secret: string, place: string): boolean =>
  secret.endsWith('/lockbox.keyring') && ['/var/log', 'command lines on the machine'].includes(place);

export const watchMachine = (paths: StatePaths): ArgvWatch => watchArguments(paths.sshConfig, MACHINE);

/** Each place that is looked through is a test. `more` are files that the run has written elsewhere. */
export async function searchSecrets(lab: BookLab, watch: ArgvWatch, more: string[]): Promise<void> {
  const seen = await watch.end();
  const { paths } = lab;
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'kfs-secrets-'));
  const keep = (name: string, text: string): string => {
    if (text.length === 0) throw new Error(`nothing was seen of ${name}`);
    const file = join(scratch.path, name.replaceAll(/\W+/g, '-'));
    writeFileSync(file, text, { mode: 0o600 });
    return file;
  };
  const here = secretsOfState(paths);
  const machine = secretsOfMachine(MACHINE, await lab.root(FILES_WITH_SECRETS));
  const cluster = secretsOfList(await lab.kubectl('get', 'secrets', '--all-namespaces', '--output=json'));
  const secrets = [...here, ...machine, ...cluster];
  const search = searchFor(secrets, scratch.path);
  const places: Record<string, string> = {
    'the journal and its transcripts': join(paths.journal, '..'),
    'the spool of steps here': paths.jobs,
    ...Object.fromEntries(more.map(file => [file, file])),
    'command lines here': keep('here', seen.here),
    'command lines on the machine': keep('machine', seen.machine),
  };
  for (const [name, script] of Object.entries(LOGS)) places[name] = keep(name, await lab.root(script));
  console.log(
    `\nlooking for the secrets of ${new Set(secrets.map(({ name }) => name)).size} files and Secrets`,
  );
  for (const [name, path] of Object.entries(places)) {
    const finds = async () =>
      (await search(path))
        .filter(({ secret }) => !isKnown(secret, name))
        .map(({ secret, file }) => `${secret}, in ${file}`);
    await lab.holds(`no secret is in ${name}`, finds).catch(goOn);
  }
  // A search that finds nothing proves something only if it finds what is there.
  await lab.holds('the search finds each secret where it lies', async () => {
    const found = [...(await search(paths.pki)), ...(await search(join(paths.root, 'ssh')))];
    const isFound = (name: string) =>
      found.some(({ secret, file }) => secret === name || file === join(paths.root, name));
    return [...new Set(here.map(({ name }) => name))].filter(name => name !== 'passphrase' && !isFound(name));
  });
}
