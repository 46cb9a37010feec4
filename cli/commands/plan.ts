/** `kfs plan`: make, look at and check the plan. */

import type { Command } from 'commander';
import { KfsError } from '../../base/errors.ts';
import { count } from '../../base/words.ts';
import { environmentFor, renderEnv } from '../../cluster/plan/environment.ts';
import { parseFinishablePlan } from '../../cluster/plan/finishable.ts';
import { formatIssue } from '../../cluster/plan/issue.ts';
import { loadPlan, loadPlanIfAny, PlanError, type PlanIssue, readPlanText } from '../../cluster/plan/load.ts';
import { describeNeeds, needsOf, shortagesOf } from '../../cluster/plan/needs.ts';
import type { Plan } from '../../cluster/plan/plan.ts';
import { renderState } from '../../cluster/plan/render.ts';
import { planJsonSchema } from '../../cluster/plan/schema.ts';
import { VARIABLES } from '../../cluster/plan/variables.ts';
import { planWarnings } from '../../cluster/plan/warnings.ts';
import { assertOwnPlan } from '../../cluster/state/machines.ts';
import { globals, paint } from '../context.ts';
import { table } from '../terminal/table.ts';
import { registerAdd } from './plan/add.ts';
import { registerInit } from './plan/init.ts';
import { registerRemove } from './plan/remove.ts';

const EXAMPLES = `
The plan is a YAML file, cluster.yaml in the state directory. It's the only
place where you describe your cluster.

  kfs plan init              answer questions, and write a plan
  kfs plan add mac=…         add a machine
  kfs plan remove n4         remove a machine that's gone, from the cluster, too
  kfs plan check             list the plan's problems
  kfs plan show              show the cluster
  kfs plan env n1            show the variables for steps on n1
  kfs plan variables         explain all variables`;

export function register(cli: Command): void {
  const plan = cli.command('plan').addHelpText('after', EXAMPLES);
  registerInit(plan);
  registerAdd(plan);
  registerRemove(plan);
  registerShow(plan);
  registerCheck(plan);
  registerEnv(plan);
  registerRender(plan);
  registerSchema(plan);
  registerVariables(plan);
}

const print = (text: string): boolean => process.stdout.write(text);
const printJson = (value: unknown): boolean => print(`${JSON.stringify(value, null, 2)}\n`);

function registerShow(parent: Command): void {
  parent
    .command('show')
    .description('show the cluster (with --json, the whole plan with its defaults)')
    .action((_flags: object, command: Command) => {
      const { paths, json } = globals(command);
      const plan = loadPlan(paths.plan);
      if (json) printJson(plan);
      else print(glance(plan));
    });
}

function glance(plan: Plan): string {
  const { network } = plan;
  const facts: [string, string][] = [
    ['cluster', `${plan.name}, domain ${plan.domain}`],
    ['network', `${network.subnet}, router ${network.router}, workstation ${network.workstation}`],
    ['names, time', `${network.dns.join(' ')}, ${network.time.join(' ')}`],
    ['pods', plan.pods],
    ['services', plan.services],
    ['API', `${plan.api.name} at ${plan.api.address}`],
    ['mirror', `http://${network.workstation}:${plan.mirror.port}`],
    ['login', `${plan.ssh.user}, key ${plan.ssh.key ?? 'created by the book'}`],
  ];
  const rows = plan.machines.map(machine => [
    machine.name,
    machine.address,
    machine.mac,
    machine.roles.join(' '),
    machine.disk,
    machine.data.join(' ') || '–',
    machine.power,
  ]);
  const versions = Object.entries(plan.versions).map(([component, version]) => `${component} ${version}`);
  return [
    table(facts.map(([name, value]) => [paint('dim', name), value])),
    table([MACHINE_HEAD.map(head => paint('bold', head)), ...rows]),
    `${paint('dim', 'versions')}  ${versions.join(', ')}\n`,
  ].join('\n');
}

const MACHINE_HEAD = ['machine', 'address', 'MAC', 'roles', 'system disk', 'data disks', 'power'];

function registerCheck(parent: Command): void {
  parent
    .command('check')
    .description("list the plan's problems, each with its line and what to do, and the memory that it needs")
    .addHelpText(
      'after',
      "\nExit codes:\n  0    the plan is valid\n  1    the plan has a problem\n  3    there's no plan",
    )
    .action((_flags: object, command: Command) => {
      const { paths, json } = globals(command);
      const text = readPlanText(paths.plan);
      const { plan, issues } = parseFinishablePlan(text, paths.plan);
      assertOwnPlan(paths, plan);
      const warnings = plan ? planWarnings(plan, text, paths.plan, shortagesOf(plan, paths)) : [];
      if (json)
        printJson({
          ok: issues.length === 0,
          file: paths.plan,
          issues,
          ...(plan && { needsMiB: needsOf(plan) }),
          ...(warnings.length > 0 && { warnings }),
        });
      else if (warnings.length > 0)
        print(
          `${paint('yellow', '!')} ${paths.plan} is valid, but:\n${warnings.map(formatIssue).join('\n')}\n`,
        );
      else if (plan)
        print(
          `${paint('green', '✔')} ${paths.plan}: ${count(plan.machines.length, 'machine')}, no problems\n`,
        );
      if (plan && !json) print(`${describeNeeds(needsOf(plan))}\n`);
      if (plan) return;
      if (!json) throw new PlanError(paths.plan, issues as PlanIssue[]);
      process.exitCode = 1;
    });
}

function registerEnv(parent: Command): void {
  parent
    .command('env')
    .description('print the variables for a step, as shell text that you can load')
    .argument('<machine>', 'a machine from the plan, or `workstation`')
    .option(
      '--on <where>',
      'if you name a machine: `machine` for steps that run on it, or `workstation` for steps that run here for that machine (default: machine)',
    )
    .addHelpText('after', ENV_EXAMPLES)
    .action((subject: string, flags: { on?: string }, command: Command) => {
      const { paths, json } = globals(command);
      const on = placeOf(subject, flags.on);
      const plan = subject === 'workstation' ? loadPlanIfAny(paths.plan) : loadPlan(paths.plan);
      const env = environmentFor(plan, paths, subject, { on });
      if (json) printJson(env);
      else print(renderEnv(env));
    });
}

const ENV_EXAMPLES = `
To run steps of the book by hand, start bash and load the variables.

For steps on the workstation (cluster.env in the state directory has the same):
  eval "$(kfs plan env workstation)"

For a step that runs on the workstation once for each machine:
  eval "$(kfs plan env n1 --on workstation)"

For steps on a machine, copy the variables there. Then log in, and load them:
  kfs plan env n1 | ssh -F "$KFS_SSH_CONFIG" n1 'cat > cluster.env'
  . ./cluster.env`;

function placeOf(subject: string, on: string | undefined): 'machine' | 'workstation' | undefined {
  if (on === undefined || on === 'workstation') return on;
  if (on === 'machine' && subject !== 'workstation') return on;
  throw new KfsError('usage', `\`--on ${on}\` doesn't work with ${subject}`, {
    next: 'name a machine, and add `--on machine` or `--on workstation`',
  });
}

function registerRender(parent: Command): void {
  parent
    .command('render')
    .description('write cluster.env and ssh/config from the plan, as `start` and `run` also do')
    .action((_flags: object, command: Command) => {
      const { paths, json } = globals(command);
      const changed = renderState(loadPlan(paths.plan), paths);
      if (json) printJson({ env: paths.env, sshConfig: paths.sshConfig, changed });
      else
        print(
          [paths.env, paths.sshConfig]
            .map(file => `${file}  ${changed.includes(file) ? 'written' : 'unchanged'}\n`)
            .join(''),
        );
    });
}

function registerSchema(parent: Command): void {
  parent
    .command('schema')
    .description('print the JSON Schema of cluster.yaml, for editors and other programs')
    .action(() => {
      printJson(planJsonSchema());
    });
}

function registerVariables(parent: Command): void {
  parent
    .command('variables')
    .description('explain all variables that steps can use, and where each one exists')
    .action((_flags: object, command: Command) => {
      if (globals(command).json) printJson(VARIABLES);
      else
        print(
          table([
            ['variable', 'where', 'meaning'].map(head => paint('bold', head)),
            ...VARIABLES.map(({ name, scope, meaning }) => [name, scope, meaning]),
          ]),
        );
    });
}
