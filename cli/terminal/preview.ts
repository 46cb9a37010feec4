/** `--dry-run`: what a run would do and why, a line for each step. With `verbose`, also its user, values, and text. */
import { count } from '../../base/words.ts';
import { stepById } from '../../runner/book/order.ts';
import type { RunMode } from '../../runner/events.ts';
import { environmentsOf } from '../../runner/run/environment.ts';
import type { Foreseen, Runner, Selection } from '../../runner/run/runner.ts';
import { type Globals, paint } from '../context.ts';
import { table } from './table.ts';

type Row = ReturnType<typeof describe>;

export function printPreview(
  runner: Runner,
  selection: Selection,
  { mode, verbose }: { mode: RunMode; verbose?: boolean },
  context: Globals,
): void {
  const cells = runner.foresee(selection, mode);
  const environments = environmentsOf({ plan: runner.plan(), rules: runner.rules }, context.paths);
  const rows = cells.filter(({ does }) => does === 'run').map(cell => describe(runner, environments, cell));
  if (context.json) process.stdout.write(`${JSON.stringify(rows, null, 2)}\n`);
  else process.stdout.write((verbose ? rows.map(fullText).join('') : lines(rows)) + summary(cells, rows));
}

function describe(
  runner: Runner,
  environments: ReturnType<typeof environmentsOf>,
  { does: _, why = '', ...cell }: Foreseen,
) {
  const step = stepById(runner.manifest(), cell.step);
  const host = step.on === 'workstation' ? 'workstation' : cell.subject;
  const environment = environments(step, cell.subject);
  return {
    ...cell,
    why,
    restarts: step.restarts ?? [],
    reboots: step.reboots,
    ...(step.drill ? { optional: 'drill' } : step.lesson && { optional: 'lesson' }),
    kind: step.kind,
    host,
    user: host === 'workstation' ? (process.env.USER ?? 'you') : (environment.KFS_SSH_USER ?? ''),
    values: Object.fromEntries(step.variables.map(name => [name, environment[name] ?? ''])),
    text: step.text,
  };
}

function notes({ why, optional, kind, restarts, reboots, destroys }: Row): string {
  return [
    why.replace(/\s+/g, ' '),
    optional,
    (kind === 'show' || kind === 'gate') && 'read-only',
    restarts.length > 0 && paint('yellow', `restarts ${restarts.join(', ')}`),
    reboots && paint('yellow', 'reboots'),
    destroys && paint('red', `destroys ${destroys}`),
  ]
    .filter(Boolean)
    .join('; ');
}

/** Machines share a line if they have the same reason. */
function lines(rows: Row[]): string {
  const groups = [...Map.groupBy(rows, row => `${row.step} ${notes(row)}`).values()];
  const subjects = (group: Row[]) => paint('cyan', group.map(({ subject }) => subject).join(' '));
  return rows.length > 0
    ? `${table(groups.map(group => [group[0]!.step, subjects(group), notes(group[0]!)]))}\n`
    : '';
}

function fullText(row: Row): string {
  const where = row.host === row.subject ? row.host : `${row.host} (for ${row.subject})`;
  return [
    `${paint('bold', row.step)}  ${paint('cyan', row.user ? `${row.user}@${where}` : where)}  ${notes(row)}`,
    ...Object.entries(row.values).map(([name, value]) => paint('dim', `${name}=${value}`)),
    `${row.text.replace(/^/gm, '  ').trimEnd()}\n\n`,
  ].join('\n');
}

function summary(cells: Foreseen[], rows: Row[]): string {
  const steps = (of: { step: string }[]) => new Set(of.map(({ step }) => step)).size;
  const checked = steps(cells.filter(({ does }) => does === 'check'));
  const restarts = Map.groupBy(
    rows.filter(({ restarts }) => restarts.length > 0),
    ({ subject }) => subject,
  );
  const services = [...restarts].map(([subject, its]) => {
    const where = subject === 'workstation' ? '' : ` on ${subject}`;
    return `Restarts${where}: ${[...new Set(its.flatMap(row => row.restarts))].join(', ')}\n`;
  });
  return [
    ...services,
    rows.length > 0
      ? `${count(steps(rows), 'step')} would run. Nothing ran now.\n`
      : 'Nothing would run: the journal has all these steps as done.\n',
    checked > 0
      ? `${count(checked, 'finished step')} would be checked again, and would run only if the check fails.\n`
      : '',
  ].join('');
}
