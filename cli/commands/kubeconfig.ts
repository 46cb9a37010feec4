/** `kfs kubeconfig`: the way in for kubectl, Helm, k9s, and the like, for the administrator and for other people. */
import { resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { shellWord } from '../../base/shell-word.ts';
import { openApi } from '../../cluster/in-lab/applications.ts';
import { bookKubectl } from '../../cluster/kubernetes/kubectl.ts';
import { outdatedHosts } from '../../cluster/operate/access/confine.ts';
import { type Cluster, grant, listGrants, revoke } from '../../cluster/operate/access/grants.ts';
import { nowUnsafe } from '../../cluster/operate/access/obstacles.ts';
import {
  DEFAULTS,
  readNamespace,
  readPerson,
  readRequest,
  type Typed,
} from '../../cluster/operate/access/request.ts';
import { createKubeconfig, defaultKubeconfig, renderKubeconfig } from '../../cluster/operate/kubeconfig.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { ofLab, type Plan } from '../../cluster/plan/plan.ts';
import type { StatePaths } from '../../runner/state.ts';
import { type Globals, globals } from '../context.ts';
import { describeGranted, describeGrants, describeRevoked } from '../terminal/grants.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { printResult } from '../terminal/result.ts';

const HELP = `
The command never overwrites a file. For a lab, it also forwards a loopback
port to the API, now and whenever the lab is up. To use the file:

  eval "$(kfs kubeconfig)"

With --for, the file contains a token for one namespace, and replaces that
person's earlier one. The quota belongs to the namespace, and stays as it is
unless you name new amounts.

  kfs kubeconfig --for NAME --namespace hello --expires 30d
  kfs kubeconfig --list
  kfs kubeconfig --revoke NAME`;

type Flags = Partial<Typed> & { list?: boolean; revoke?: string };

const OF_A_GRANT = ['expires', 'cpu', 'memory', 'storage'] as const;

export function register(cli: Command): void {
  cli
    .command('kubeconfig')
    .argument('[file]', 'where to write it (default: in the state directory)')
    .option('--for <person>', 'give this person access to one namespace')
    .option('-n, --namespace <name>', "that namespace. It's created if it doesn't exist")
    .option('--expires <time>', `how long the access lasts, at most a year (default: ${DEFAULTS.expires})`)
    .option('--cpu <processors>', `the quota for CPU requests (at first: ${DEFAULTS.cpu})`)
    .option('--memory <size>', `the quota for memory limits (at first: ${DEFAULTS.memory})`)
    .option('--storage <size>', `the quota for volumes (at first: ${DEFAULTS.storage})`)
    .addOption(
      new Option('--list', 'show who has access').conflicts(['for', 'revoke', 'namespace', ...OF_A_GRANT]),
    )
    .addOption(
      new Option('--revoke <person>', "end this person's access, everywhere or to --namespace").conflicts([
        'for',
        ...OF_A_GRANT,
      ]),
    )
    .addHelpText('after', HELP)
    .action(async (named: string | undefined, flags: Flags, command: Command) => {
      const context = globals(command);
      const file = named === undefined ? undefined : resolve(named);
      refuseStrayWords(flags, named);
      if (flags.list) return showList(context);
      if (flags.revoke !== undefined) return takeAway(context, flags.revoke, flags.namespace);
      return flags.for === undefined
        ? writeOwn(context, file)
        : give(context, { ...flags, for: flags.for }, file);
    });
}

function refuseStrayWords(flags: Flags, named?: string): void {
  const person = flags.for ?? flags.revoke;
  // In `--for FIRST LAST`, the surname would be the file.
  const isSurname = flags.for !== undefined && !/[./]|config/.test(named ?? '.');
  if (named !== undefined && (flags.list || flags.revoke !== undefined || isSurname))
    throw new KfsError('usage', `kfs can't tell what ${named} means here`, {
      next:
        person === undefined
          ? 'leave it out'
          : `quote a name that has spaces${isSurname ? `, or write a file as ./${named}` : ''}`,
    });
  // Otherwise, somebody who forgets --for would hand out the administrator's file.
  const stray = (['namespace', ...OF_A_GRANT] as const).find(name => flags[name] !== undefined);
  if (stray && person === undefined)
    throw new KfsError('usage', `--${stray} is for somebody else's kubeconfig`, { next: 'add --for NAME' });
}

const serverOf = async (paths: StatePaths, plan: Plan): Promise<string> =>
  `https://${ofLab(plan) ? await openApi(paths, plan) : `${plan.api.address}:6443`}`;

const clusterOf = ({ paths }: Globals): Cluster => ({
  paths,
  plan: loadPlan(paths.plan),
  kubectl: bookKubectl(paths),
});

async function writeOwn(context: Globals, named?: string): Promise<void> {
  const { paths } = context;
  const plan = loadPlan(paths.plan);
  const file = named ?? defaultKubeconfig(paths, plan);
  const server = await serverOf(paths, plan);
  createKubeconfig(file, renderKubeconfig(paths, plan, server));
  printResult(context, { file, server }, `export KUBECONFIG=${shellWord(file)}`);
}

async function give(context: Globals, typed: Typed, file?: string): Promise<void> {
  const request = readRequest(typed);
  const cluster = clusterOf(context);
  const server = await serverOf(cluster.paths, cluster.plan);
  const granted = await interruptible(() => grant(cluster, request, { server, file }));
  printResult(context, granted, describeGranted(granted, ofLab(cluster.plan)));
}

async function takeAway(context: Globals, typed: string, only?: string): Promise<void> {
  const [person, namespace] = [readPerson(typed), only === undefined ? undefined : readNamespace(only)];
  const revoked = await interruptible(() => revoke(clusterOf(context), person, namespace));
  printResult(context, { revoked }, describeRevoked(revoked));
}

async function showList(context: Globals): Promise<void> {
  const { kubectl, plan } = clusterOf(context);
  const grants = await listGrants(kubectl);
  const namespaces = grants.map(({ namespace }) => namespace);
  const warnings = [...(await nowUnsafe(kubectl, namespaces)), ...(await outdatedHosts(kubectl, plan))];
  printResult(context, { grants, warnings }, describeGrants(grants, warnings));
}
