/** The entry point of `kfs`. */
import { useBorrowed } from '../base/borrowed.ts';
import { ownWords, prepare, VALUED } from './argv.ts';
import { createCli } from './create-cli.ts';
import { failureOf } from './failure.ts';
import { closedPipe } from './terminal/closed-pipe.ts';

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

/** The command that is run, or whose help is asked for. */
export function commandIn(argv: string[]): string[] {
  let at = 0;
  while (argv[at]?.startsWith('-') || argv[at] === 'help') at += VALUED.includes(argv[at]!) ? 2 : 1;
  return argv.slice(at, at + 1);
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
