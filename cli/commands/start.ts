/** `kfs start`: the book and its runner at one address of this computer. */
import type { Command } from 'commander';
import { globals } from '../context.ts';
import { portNumber } from '../values.ts';
import { type StartOptions, USUAL_PORT } from './start/options.ts';

export function register(cli: Command): void {
  cli
    .command('start')
    .description(
      'Serve the book on this computer only. Each step has a button that runs it.\n\n' +
        'The printed URL contains a token, which changes with each start. Without the\n' +
        'token, nobody can run anything. Ctrl-C stops the runner. Steps that are running\n' +
        'continue, and the next start finds them.\n\n' +
        'If you have no plan, the runner prepares a lab with one machine in the\n' +
        'background. When the lab is ready, the runner writes its plan, unless you have\n' +
        'written one by then. If your plan is for a lab that is down, the runner starts\n' +
        'the lab. Ctrl-C stops the preparation, and the next start continues it. A lab\n' +
        'that is up stays up until you run kfs lab down.',
    )
    .option('--port <number>', `port on 127.0.0.1 (default: ${USUAL_PORT}, or any free one)`, portNumber)
    .option('--no-open', "don't open the browser")
    .option('--no-lab', "don't prepare a lab (a book of your own never gets one)")
    .addHelpText(
      'after',
      '\nExamples:\n  kfs start                        this book\n' +
        '  kfs start --book ~/my-book       a book of your own\n' +
        '  kfs start --state ~/cluster-2    another cluster, with its own progress',
    )
    .action(async (options: StartOptions, command: Command) => {
      const { start } = await import('./start/serve.ts'); // server and engine are loaded only when they are wanted
      await start(globals(command), options);
    });
}
