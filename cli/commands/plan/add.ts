/** `kfs plan add`: puts machines into the plan, and asks only for what cannot be known. */
import type { Command } from 'commander';
import { KfsError } from '../../../base/errors.ts';
import { addToPlan } from '../../../cluster/operate/join/add-to-plan.ts';
import { parseMachine } from '../../../cluster/plan/answers.ts';
import { loadPlan } from '../../../cluster/plan/load.ts';
import { singleMemberAdvice } from '../../../cluster/plan/next-machines.ts';
import { ofLab } from '../../../cluster/plan/plan.ts';
import type { GivenMachine } from '../../../cluster/plan/report.ts';
import { globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';
import { diskNotes, disksInWords } from './disks.ts';

const HELP = `
For a real machine, give its report or its MAC address. Everything else follows from the machines in your plan:
the next name, the next free address, the same disks. Change what you like in the plan, or say it here with the keys
name, address, disk, contents, data, roles, power, console, and erase, which \`kfs plan init --help\` explains.

etcd needs an odd number of members. If your plan has one, add two machines with one command, and both get the roles
etcd and control. A machine that you add alone doesn't get these roles.

  kfs plan add report=/mnt/reports/52-54-00-00-00-02.json
  kfs plan add mac=52:54:00:00:00:02 mac=52:54:00:00:00:03
  kfs plan add mac=52:54:00:00:00:04,disk=/dev/nvme0n1,data=/dev/sda+/dev/sdb
  kfs plan add mac=52:54:00:00:00:05,data=none   a machine without a data disk
  kfs plan add 2                                 two more machines in the lab`;

export function registerAdd(parent: Command): void {
  parent
    .command('add')
    .description('add machines to the plan')
    .argument('<machine...>', 'keys of each machine, or how many in the lab')
    .addHelpText('after', HELP)
    .action((words: string[], _flags: object, command: Command) => {
      const { paths, json } = globals(command);
      const plan = loadPlan(paths.plan);
      const given = words.flatMap(word => meant(word, ofLab(plan)));
      const joining = addToPlan(paths, given);
      const lines = joining.map(
        ({ name, address, roles }) => `added ${name}, ${address}: ${roles.join(', ')}`,
      );
      printResult({ json }, joining, lines);
      const sharesDisk = joining.some(({ data }) => data?.includes('system'));
      if (json) process.stderr.write(given.map(diskNotes).join(''));
      else if (sharesDisk || given.some(({ notes }) => notes))
        process.stdout.write(joining.map((machine, index) => disksInWords(machine, given[index])).join(''));
      const advice = singleMemberAdvice(loadPlan(paths.plan));
      if (advice) process.stderr.write(`${advice}\n`);
    });
}

function meant(word: string, lab: boolean): GivenMachine[] {
  if (!/^[\d\s,]*$/.test(word)) return [parseMachine(word)];
  if (lab && Number(word) > 0 && Number(word) < 50) return Array.from({ length: Number(word) }, () => ({}));
  throw new KfsError('usage', `\`${word}\` doesn't describe a machine`, {
    next: lab ? 'add 1 to 49 machines' : 'write its MAC address: kfs plan add mac=52:54:00:00:00:02',
  });
}
