import type { Command } from 'commander';
import { assertReplaceable } from '../../../cluster/in-lab/real-keys.ts';
import { holdState, stateWithDisks } from '../../../cluster/in-lab/state.ts';
import { Lab } from '../../../lab/lab.ts';
import { placesOf } from '../../../lab/restore.ts';
import { listSaves } from '../../../lab/saves.ts';
import { globals } from '../../context.ts';
import { printResult } from '../../terminal/result.ts';
import { reporter } from './print.ts';

export function registerSaves(lab: Command): void {
  lab
    .command('save <name>')
    .description(
      'save all disks, with the journal, keys, and plan of the state directory (the machines must be off)',
    )
    .option('--with <path...>', 'save these directories and files instead of the journal, keys, and plan')
    .action(async (name: string, flags: { with?: string[] }, command: Command) => {
      const { paths, json } = globals(command);
      using _owner = holdState(paths);
      await new Lab(paths.lab).save(name, flags.with ?? stateWithDisks(paths), !flags.with, reporter(json));
      printResult({ json }, { saved: name });
    });
  lab
    .command('restore <name>')
    .description('restore all disks, and everything that was saved with them')
    .option('--with <path...>', 'restore the directories and files to these places (same order as in save)')
    .action(async (name: string, flags: { with?: string[] }, command: Command) => {
      const { paths, json } = globals(command);
      using _owner = holdState(paths);
      const lab = new Lab(paths.lab);
      assertReplaceable(paths, await placesOf(lab.paths, name, flags.with));
      await lab.restore(name, flags.with, stateWithDisks(paths), reporter(json));
      printResult({ json }, { restored: name });
    });
  lab
    .command('saves')
    .description('list the saved states')
    .action(async (_options, command: Command) => {
      const { paths, json } = globals(command);
      const names = await listSaves(new Lab(paths.lab).paths);
      printResult({ json }, names, names.join('\n'));
    });
}
