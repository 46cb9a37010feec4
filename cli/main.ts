/** The command line's table of contents: every command is a file of its name. */
import { Command, InvalidArgumentError } from 'commander';
import { useBorrowed } from '../base/borrowed.ts';
import manifest from '../package.json' with { type: 'json' };
import { DEFAULT_STATE } from '../runner/state.ts';
import { ownWords, prepare, VALUED } from './argv.ts';
import { failureOf } from './failure.ts';
import { closedPipe } from './terminal/closed-pipe.ts';

/** By their names; each is loaded when it is asked for. */
export const COMMANDS: Record<string, () => Promise<{ register(cli: Command): void }>> = {
  start: () => import('./commands/start.ts'),
  run: () => import('./commands/run.ts'),
  stop: () => import('./commands/stop.ts'),
  status: () => import('./commands/status.ts'),
  route: () => import('./commands/route.ts'),
  health: () => import('./commands/health.ts'),
  explain: () => import('./commands/explain.ts'),
  trace: () => import('./commands/trace.ts'),
  check: () => import('./commands/check.ts'),
  exercise: () => import('./commands/exercise.ts'),
  accept: () => import('./commands/accept.ts'),
  cis: () => import('./commands/cis.ts'),
  kubeconfig: () => import('./commands/kubeconfig.ts'),
  backup: () => import('./commands/backup.ts'),
  restore: () => import('./commands/restore.ts'),
  trash: () => import('./commands/trash.ts'),
  upgrade: () => import('./commands/upgrade.ts'),
  renew: () => import('./commands/renew.ts'),
  replace: () => import('./commands/replace.ts'),
  shutdown: () => import('./commands/shutdown.ts'),
  plan: () => import('./commands/plan.ts'),
  pki: () => import('./commands/pki.ts'),
  lint: () => import('./commands/lint.ts'),
  export: () => import('./commands/export.ts'),
  build: () => import('./commands/build.ts'),
  record: () => import('./commands/record.ts'),
  software: () => import('./commands/software.ts'),
  image: () => import('./commands/image.ts'),
  install: () => import('./commands/install.ts'),
  lab: () => import('./commands/lab.ts'),
  program: () => import('./commands/program.ts'),
  test: () => import('./commands/test.ts'),
  bench: () => import('./commands/bench.ts'),
  complete: () => import('./commands/complete.ts'),
};
/** Commands that come with another one. */
const BESIDE: Record<string, string> = { mirror: 'software' };
/** These run the book's text on the workstation, which may be a new one. */
const RUN_STEPS = [
  'start',
  'run',
  'check',
  'cis',
  'backup',
  'restore',
  'upgrade',
  'renew',
  'replace',
  'shutdown',
];
/** These work whatever the state directory contains. */
const WITHOUT_STATE = ['lint', 'build', 'program', 'test', 'bench', 'complete'];
/** It looks at every other command. */
const NEEDS_ALL = 'complete';

const EPILOGUE = `
Exit codes:
  0    success
  1    something failed, or the book or the plan has a mistake
  2    the command line is wrong
  3    the command couldn't begin
  130  you interrupted it

A first session:
  kfs start                 read the book in a browser and run its steps
  kfs run one-machine       run a part of the book here, without a browser
  kfs status                show what is proven, and where`;

/** The program, ready to parse; with `only` that one command of it, which starts sooner. */
export async function createCli(only?: string, json = false): Promise<Command> {
  const { version } = manifest;
  const cli = new Command('kfs')
    .description('Kubernetes From Scratch: a book whose steps run on your machines.')
    .option(
      '--state <dir>',
      `directory for the plan, keys, and progress (default: ${DEFAULT_STATE})`,
      notEmpty,
    )
    .option('--plan <file>', 'file with the plan (default: cluster.yaml in the state directory)')
    .option('--book <dir>', 'another book: a directory that contains content/docs (default: this book)')
    .option('--json', 'print JSON, for other programs')
    .version(json ? JSON.stringify({ version }) : `kfs ${version}`, '-V, --version', 'print the version')
    .showHelpAfterError('(kfs --help lists the commands)')
    .addHelpText('after', EPILOGUE)
    .enablePositionalOptions(false);
  const wanted = Object.entries(COMMANDS).filter(([name]) => only === undefined || name === only);
  for (const command of await Promise.all(wanted.map(([, load]) => load()))) command.register(cli);
  for (const command of cli.commands.filter(command => !WITHOUT_STATE.includes(command.name())))
    command
      .hook('preAction', async (_, action) =>
        (await import('./open-state.ts')).beforeCommand(command, action),
      )
      .hook('postAction', async (_, action) => (await import('./open-state.ts')).openFor(action));
  for (const command of cli.commands.filter(command => RUN_STEPS.includes(command.name())))
    command.hook('preAction', async () => (await import('./commands/software/tools.ts')).borrowForSteps());
  exitWithCodes(cli);
  return cli;
}

/** An unset shell variable would otherwise make the current directory the place for the keys. */
function notEmpty(path: string): string {
  if (path === '') throw new InvalidArgumentError('Name a directory.');
  return path;
}

/** Makes commander throw instead of exiting with 1 for usage errors, in every subcommand. */
function exitWithCodes(command: Command): void {
  command.exitOverride();
  const list = command.options.find(({ variadic }) => variadic);
  const [first] = command.registeredArguments.filter(({ required }) => required);
  if (list && first)
    command.showHelpAfterError(
      `(${list.long} takes all words after it, so write <${first.name()}> before it)`,
    );
  for (const child of command.commands) exitWithCodes(child);
}

/** Parses and runs; the exit code is set, never forced, so that output is flushed. */
export async function main(argv: string[]): Promise<void> {
  process.stdout.on('error', closedPipe);
  const json = ownWords(argv).includes('--json');
  try {
    const words = prepare(argv);
    const cli = await createCli(commandIn(words), json);
    await cli.parseAsync(words, { from: 'user' });
  } catch (error) {
    process.exitCode = report(error, json);
  }
}

/** The command that is asked for, when no other needs to be known; anything unclear is for the whole program. */
export function commandIn(argv: string[]): string | undefined {
  let at = 0;
  while (argv[at]?.startsWith('-')) at += VALUED.includes(argv[at]!) ? 2 : 1;
  const word = argv[at] ?? '';
  const name = Object.hasOwn(BESIDE, word) ? BESIDE[word]! : word;
  return Object.hasOwn(COMMANDS, name) && name !== NEEDS_ALL ? name : undefined;
}

function report(error: unknown, json: boolean): number {
  const { stdout, stderr, exitCode } = failureOf(error, json);
  if (stdout) process.stdout.write(stdout);
  if (stderr) process.stderr.write(stderr);
  return exitCode;
}

if (import.meta.main) {
  useBorrowed();
  await main(process.argv.slice(2));
}
