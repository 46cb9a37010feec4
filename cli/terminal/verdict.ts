/** `--json` for a command whose other programs print text: the text goes to standard error, and the verdict is JSON. */
import { onInterrupt } from '../../base/interrupt.ts';
import { EXIT } from '../exit.ts';

/** Runs this command again without `--json`, because its programs inherit standard output. */
export async function printVerdict(): Promise<void> {
  const { execa } = await import('execa');
  const words = process.argv.slice(1).filter(word => word !== '--json');
  const child = execa(process.execPath, words, {
    stdio: ['ignore', 2, 2],
    reject: false,
    forceKillAfterDelay: false,
  });
  const stopWaiting = onInterrupt(() => child.kill());
  const { exitCode = EXIT.interrupted } = await child;
  stopWaiting();
  process.stdout.write(`${JSON.stringify({ passed: exitCode === EXIT.ok })}\n`);
  process.exitCode = exitCode;
}
