/** `kfs app`: adds and removes the reader's own applications. */
import { join } from 'node:path';
import { type Command, InvalidArgumentError, Option } from 'commander';
import { execa } from 'execa';
import { KfsError } from '../../base/errors.ts';
import { shellWord } from '../../base/shell-word.ts';
import { bookKubectl } from '../../cluster/kubernetes/kubectl.ts';
import { addApp, type Wanted } from '../../cluster/operate/app/add.ts';
import { planRemoval } from '../../cluster/operate/app/remove.ts';
import { type Means, pushLine } from '../../cluster/operate/app/sites.ts';
import { openOrAttach } from '../../cluster/operate/open.ts';
import { findTrash, requireTrash } from '../../cluster/operate/undo/trash.ts';
import { loadPlan } from '../../cluster/plan/load.ts';
import { type Globals, globals, teller } from '../context.ts';
import { assertFinished } from '../procedure.ts';
import { interruptible } from '../terminal/interruptible.ts';
import { prompt } from '../terminal/prompt.ts';
import { printResult } from '../terminal/result.ts';
import { showSeries } from '../terminal/series.ts';
import { whole } from '../values.ts';
import { namespaceName } from './restore/undo-session.ts';

const ADD = `
The command edits the plan, runs the steps that this affects, and writes plain
manifests that are yours to edit. With Flux they are in your clone, and a push
deploys them. It never overwrites a file, so you can repeat it. Without --image,
it only prepares the namespace, for a chart or for your own manifests.

  kfs app add pantry --image registry.DOMAIN:5000/pantry:1 --volume --database`;

const REMOVE = `
The namespace and its volumes stay in the trash for seven days. With Flux, first
push a commit that removes the application's manifests.`;

const matching = (pattern: RegExp, hint: string) => (text: string) => {
  if (pattern.test(text)) return text;
  throw new InvalidArgumentError(hint);
};

const appName = matching(
  /^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/,
  'Use lowercase letters, digits, and hyphens, and begin with a letter.',
);
const imageName = matching(/^\w[\w.:/@-]*\w$/, 'Write a name such as docker.io/library/nginx:1.29.');
const mountPath = matching(/^(\/[\w.-]+)+\/?$/, 'Write an absolute path, such as /data.');

export function register(cli: Command): void {
  const app = cli.command('app');
  app
    .command('add')
    .description("give an application its namespace, its site, Flux's rights, and its manifests")
    .argument('<name>', 'of the application, its namespace, and its site', appName)
    .option('--image <name>', "the container's image", imageName)
    .option('--port <number>', 'the port on which it serves HTTP (default: 8080)', whole(1, 65535))
    .addOption(new Option('--volume [path]', 'mount a volume there').preset('/data').argParser(mountPath))
    .option('--database', 'add PostgreSQL, with its address and password in DATABASE_URL')
    .option('--root', "run as the image's own user, even if that is root (default: the user 65534)")
    .addHelpText('after', ADD)
    .action((name: string, flags: Partial<Wanted>, command: Command) => add(name, flags, globals(command)));
  app
    .command('remove')
    .description('take an application out of the plan, and move its namespace to the trash')
    .argument('<name>', 'of its namespace', namespaceName)
    .option('--yes', "don't ask")
    .addHelpText('after', REMOVE)
    .action((name: string, { yes = false }, command: Command) => remove(name, yes, globals(command)));
}

async function withMeans(context: Globals, work: (means: Means) => Promise<void>): Promise<void> {
  const { paths } = context;
  const plan = loadPlan(paths.plan);
  await using runner = await openOrAttach(context);
  await work({
    ...{ paths, plan, runner },
    setPlan: edited => runner.setPlan(edited),
    run: (selection, mode) => showSeries(runner, selection, { mode }, { part: { after: '' } }, context),
    async program(name, ...words) {
      const { failed, stdout, all } = await execa(join(paths.bin, name), words, { all: true, reject: false });
      if (!failed) return stdout;
      const next = 'see whether the cluster is healthy (kfs health), and run the same command again';
      throw new KfsError('step-failed', `${name} ${words[0]} failed: ${all}`, { next });
    },
  });
}

async function add(name: string, flags: Partial<Wanted>, context: Globals): Promise<void> {
  const { image, port = 8080 } = flags;
  const [other] = Object.keys(flags);
  if (!image && other) throw new KfsError('usage', `--${other} needs an image`, { next: 'add --image NAME' });
  await withMeans(context, async means => {
    const { obstacle, folder, kept } = await addApp(
      means,
      name,
      image ? { ...flags, image, port } : undefined,
    );
    assertFinished(obstacle, `adding ${name}`);
    const url = `https://${name}.${means.plan.domain}`;
    const deploy = means.plan.gitops
      ? pushLine(context.paths, 'Add', name)
      : `kfs shell kubectl apply --filename=${shellWord(folder)}`;
    const files = kept
      ? `${folder} has other manifests already. They stay as they are, without your options.`
      : `Its manifests are in ${folder}.`;
    const text = `\n${name} has its namespace, and the site ${url}.`;
    printResult(
      context,
      { name, url, ...(image && { folder, kept, deploy }) },
      image ? `${text}\n${files} To deploy them:\n\n${deploy}` : text,
    );
  });
}

const remove = (name: string, yes: boolean, context: Globals): Promise<void> =>
  withMeans(context, async means => {
    const { sites, claims, run } = await planRemoval(means, bookKubectl(context.paths), name);
    await interruptible(
      async signal => void requireTrash(await findTrash(means.plan, context.paths, signal)),
    );
    teller(context)(
      [
        ...sites.map(site => `The site ${site} leaves the plan.`),
        'The trash keeps these for seven days, or less if Ceph runs short of space:',
        `  the namespace ${name}, with its objects and Secrets`,
        ...claims.filter(({ inTrash }) => inTrash).map(claim => `  the volume ${claim.name}`),
        ...claims
          .filter(({ inTrash }) => !inTrash)
          .map(({ name, retained }) =>
            retained
              ? `The volume ${name} stays, as a released PersistentVolume.`
              : `It does NOT keep the volume ${name}.`,
          ),
      ].join('\n'),
    );
    if (!yes) await confirm(name, context);
    assertFinished(await run(), `removing ${name}`);
    const undo = `kfs app add ${name} && kfs restore namespace ${name}`;
    printResult(context, { name, sites, claims }, `\nremoved ${name}. To bring it back: ${undo}`);
  });

async function confirm(name: string, { json }: Globals): Promise<void> {
  if (json || !process.stdin.isTTY)
    throw new KfsError('confirmation-missing', `${name} isn't removed without your consent`, {
      next: 'add --yes',
    });
  const unchanged = 'nothing has changed';
  const question = { message: `Remove ${name}?`, default: false };
  if (!(await prompt(unchanged, prompts => prompts.confirm(question))))
    throw new KfsError('interrupted', unchanged);
}
