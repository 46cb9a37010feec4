/** `kfs plan init`: asks for what it was not told, and writes the plan. */
import { dirname, join } from 'node:path';
import type { Command } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { replaceFile } from '../../../base/replace-file.ts';
import { assertCanLeave, labInTheWay, leaveLab } from '../../../cluster/in-lab/leave.ts';
import { type Answers, flagOf, missingFlags, parseMachine, planFrom } from '../../../cluster/plan/answers.ts';
import { composePlan, SCHEMA_FILE } from '../../../cluster/plan/compose.ts';
import { assertNoPlan, createPlan } from '../../../cluster/plan/edit.ts';
import { parseFinishablePlan } from '../../../cluster/plan/finishable.ts';
import { PlanError, readPlanText } from '../../../cluster/plan/load.ts';
import { ofLab } from '../../../cluster/plan/plan.ts';
import { renderState } from '../../../cluster/plan/render.ts';
import { planJsonSchema, type WrittenPlan } from '../../../cluster/plan/schema.ts';
import { assertNotReal, validPlanAt } from '../../../cluster/state/machines.ts';
import { type Globals, globals, paint } from '../../context.ts';
import { prompt } from '../../terminal/prompt.ts';
import { printResult } from '../../terminal/result.ts';
import { portNumber, repeatable } from '../../values.ts';
import { diskNotes, disksInWords } from './disks.ts';

const EXAMPLES = `
If you began in the lab, the command stops the lab and sets it aside, so that
your own machines get keys of their own.

Without a terminal, or with --no-ask or --json, the command asks nothing, and
you must add --subnet and --machine. If this computer has no address in that
network, you must also add --workstation.

  kfs plan init
  kfs plan init --machine report=/mnt/reports/52-54-00-00-00-01.json
  kfs plan init --subnet 192.168.1.0/24 --workstation 192.168.1.10 --machine \\
    mac=52:54:00:00:00:01,address=192.168.1.21,disk=/dev/sda,data=/dev/sdb

--machine takes these keys, separated by commas:
  name      the machine's name
  mac       the MAC address of its network card
  address   the IP address that the router gives it
  disk      the system disk
  contents  what the installer does if the disk isn't empty: keep or erase
  data      data disks for Ceph, joined with +, or none, or system for a part
            of the system disk (the first machine's default)
  roles     etcd, control, storage, and node, joined with +
  power     who presses the power button: manual (you) or lab
  console   screen, or a serial port: ttyS0 or ttyS1
  report    a file from the report stick, which gives mac, disk, and data
  erase     serial numbers of that report's disks that may be erased, joined with +

Without roles, the first machine gets all of them. Every other machine runs pods
and gives its data disks to Ceph.`;

export function registerInit(parent: Command): void {
  parent
    .command('init')
    .description('write a plan from your answers on the terminal, or from options')
    .option('--name <label>', "the cluster's name (default: home)")
    .option('--domain <name>', 'DNS domain of the machines and the API (default: kfs.home.arpa)')
    .option('--subnet <range>', 'the network that your router serves, such as 192.168.1.0/24')
    .option('--router <address>', "the router's address (default: the first of the subnet)")
    .option('--workstation <address>', "this computer's address in that network (default: looked up)")
    .option('--dns <address>', 'a DNS server, repeatable (default: the router)', repeatable)
    .option('--time <host>', 'a time server, repeatable (default: the router)', repeatable)
    .option('--pods <range>', 'addresses for pods (default: 10.244.0.0/16)')
    .option('--services <range>', 'addresses for Services (default: 10.96.0.0/16)')
    .option('--api-name <name>', "the API's DNS name (default: api. followed by the domain)")
    .option(
      '--api-address <address>',
      "the API's virtual IP (default: a free one near the end of the subnet)",
    )
    .option('--mirror-port <port>', "the mirror's port on this computer (default: 8080)", portNumber)
    .option('--ssh-user <name>', 'the login user on the machines (default: core)')
    .option('--ssh-key <file>', 'your own private key (default: the book creates one)')
    .option('--backup <target>', 'where the nightly backups go, or none (default: decide later)')
    .option('--alerts <server>', 'a topic of ntfy or a mail server, or none (default: decide later)')
    .option('--alerts-email <address>', 'with a mail server: the address that gets the alerts')
    .option(
      '--machine <keys>',
      'a machine, repeatable (see below)',
      (text: string, before: object[] = []) => [...before, parseMachine(text)],
    )
    .option('--no-ask', 'never ask, even on a terminal')
    .addHelpText('after', EXAMPLES)
    .action(async (flags: Answers & { ask: boolean }, command: Command) => {
      const context = globals(command);
      if (Object.keys(flags).length === 1 && hasOwnPlanInLab(context)) return keepPlan(context);
      refuseToOverwrite(context);
      const asking = flags.ask && !context.json && process.stdin.isTTY && process.stdout.isTTY;
      if (asking) await init(context, await askFor(flags), false);
      else await init(context, complete(flags), true);
    });
}

function refuseToOverwrite({ paths }: Globals): void {
  if (labInTheWay(paths)) assertCanLeave(paths);
  else assertNoPlan(paths.plan);
}

const tell = (line: string): void => void process.stderr.write(`${line}\n`);

/** The reader has already written a plan for real machines, in place of the lab's. */
function hasOwnPlanInLab({ paths }: Globals): boolean {
  const plan = validPlanAt(paths.plan);
  return plan !== undefined && !ofLab(plan) && labInTheWay(paths) === 'keys';
}

async function keepPlan(context: Globals): Promise<void> {
  const text = readPlanText(context.paths.plan);
  await leaveLab(context.paths, tell);
  createPlan(context.paths.plan, text, 0o644);
  printResult(context, { plan: context.paths.plan }, `Your plan stays in ${context.paths.plan}.`);
}

/** As `kfs plan init` does on a terminal. */
export async function initByAsking(context: Globals): Promise<void> {
  refuseToOverwrite(context);
  await init(context, await askFor({}), false);
}

const askFor = (flags: Answers): Promise<Answers> =>
  prompt('you left before the plan was written', async () =>
    (await import('./questions.ts')).questions(flags),
  );

function complete(flags: Answers): Answers {
  const missing = missingFlags(flags);
  if (missing.length === 0) return flags;
  throw new KfsError(
    'usage',
    `kfs can't ask questions without a terminal, and these answers are missing: ${missing.join('; ')}`,
    {
      next: 'add the options (`kfs plan init --help` has an example)',
    },
  );
}

/** `strict`: nothing is written when the answers make no plan. Else, so that no answer is lost, it is, and said. */
async function init({ paths, json }: Globals, answers: Answers, strict: boolean): Promise<void> {
  const written = planFrom(answers);
  const text = composePlan(written);
  const { plan, issues } = parseFinishablePlan(text, paths.plan);
  if (!plan || json) process.stderr.write((answers.machine ?? []).map(diskNotes).join(''));
  if (!plan && strict) throw unusable(written, issues);
  const schema = join(dirname(paths.plan), SCHEMA_FILE);
  if (ofLab(plan ?? null)) assertNotReal(paths);
  else await leaveLab(paths, tell);
  createPlan(paths.plan, text, 0o644);
  replaceFile(schema, `${JSON.stringify(planJsonSchema(), null, 2)}\n`, 0o644);
  if (!plan) throw new PlanError(paths.plan, issues);
  renderState(plan, paths);
  const disks = plan.machines.map((machine, index) => disksInWords(machine, answers.machine?.[index]));
  const files = { plan: paths.plan, schema, env: paths.env, sshConfig: paths.sshConfig };
  printResult({ json }, files, disks.join('') + done(paths.plan));
}

function unusable(written: WrittenPlan, issues: PlanError['issues']): KfsError {
  const lines = issues.map(issue => `  ${flagOf(issue.path, written)}: ${issue.what}\n    → ${issue.next}`);
  return new KfsError(
    'usage',
    `no plan was written, because these answers have problems\n${lines.join('\n')}`,
    {
      next: 'correct the options (`kfs plan init --help` explains them)',
    },
  );
}

const done = (
  file: string,
): string => `${paint('green', '✔')} wrote ${file}. Its comments explain every field.

  kfs plan show     show the cluster
  kfs plan check    check the plan after a change
  kfs start         open the book
`;
