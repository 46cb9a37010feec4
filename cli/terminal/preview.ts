/** `--dry-run`: machine, user and final text of everything that would run. */
import { stepById } from '../../runner/book/order.ts';
import type { Runner, Selection } from '../../runner/run/runner.ts';
import { type Globals, paint } from '../context.ts';

export function printPreview(runner: Runner, selection: Selection, context: Globals): void {
  const rows = runner.preview(selection).map(row => describe(runner, row));
  if (context.json) {
    process.stdout.write(`${JSON.stringify(rows, null, 2)}\n`);
    return;
  }
  for (const row of rows) {
    const where = row.host === row.subject ? row.host : `${row.host} (for ${row.subject})`;
    process.stdout.write(
      `${paint('bold', row.step)}  ${paint('cyan', row.user ? `${row.user}@${where}` : where)}  ${row.kind}\n`,
    );
    if (row.destroys) process.stdout.write(`${paint('red', `destroys ${row.destroys}`)}\n`);
    for (const [name, value] of Object.entries(row.values))
      process.stdout.write(paint('dim', `${name}=${value}\n`));
    process.stdout.write(`${row.text.replace(/^/gm, '  ').trimEnd()}\n\n`);
  }
  process.stdout.write(
    `${rows.length} ${rows.length === 1 ? 'step' : 'steps'} would run. Nothing ran now.\n`,
  );
}

function describe(runner: Runner, row: { step: string; subject: string; destroys?: string }) {
  const step = stepById(runner.manifest(), row.step);
  const host = step.on === 'workstation' ? 'workstation' : row.subject;
  const environment = runner.environment(row.step, row.subject);
  return {
    ...row,
    kind: step.kind,
    host,
    user: host === 'workstation' ? (process.env.USER ?? 'you') : (environment.KFS_SSH_USER ?? ''),
    values: Object.fromEntries(step.variables.map(name => [name, environment[name] ?? ''])),
    text: step.text,
  };
}
