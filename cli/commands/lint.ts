/** `kfs lint`: what is wrong with the book, each with its line and how to fix it. */

import { join, relative, resolve } from 'node:path';
import type { Command } from 'commander';
import { count } from '../../base/words.ts';
import { KNOWN_STEPS } from '../../cluster/known-steps.ts';
import { CLUSTER_RULES } from '../../cluster/plan/for-runner.ts';
import { VARIABLES } from '../../cluster/plan/variables.ts';
import { type Finding, formatFinding } from '../../runner/book/finding.ts';
import { loadRunbookPlan, runbookVariables } from '../../runner/runbook.ts';
import { CHECKOUT } from '../../runner/state.ts';
import { type Globals, globals, paint } from '../context.ts';
import { EXIT } from '../exit.ts';

const HELP = `
The command prints a line for each problem that it finds:
  file:line:column: what; why; how to fix it [rule]

It checks:
  the format   ids, attributes, roles, needs, one check for each step and event
  the shell    bash -n, shellcheck, spaces and tabs, CR LF, exit and set, the
               plan's variables
  the scripts  shellcheck and pyflakes3 for the scripts inside steps
  the content  secrets that a step would print, files not written in the book's
               usual form, scripts that the page doesn't show
  the text     links, anchors, notes, headings, title and description
  the outline  the keys of book.yaml, and the steps and pages that it names

Exit codes:
  0    there are no problems
  1    there is at least one problem

  kfs lint                        check this book
  kfs lint --book ~/my-book       check another book
  kfs lint --json | jq '.findings[].rule'`;

export function register(cli: Command): void {
  cli
    .command('lint')
    .addHelpText('after', HELP)
    .action(async (_flags: unknown, command: Command) => lint(globals(command)));
}

async function lint({ book, paths, json, isRunbook }: Globals): Promise<void> {
  const { lintBook } = await import('../../runner/book/lint.ts');
  const known = { ids: KNOWN_STEPS, file: join(CHECKOUT, 'cluster/known-steps.ts') };
  const isOurs = resolve(book) === CHECKOUT;
  const result = await lintBook(book, {
    variables: isRunbook ? runbookVariables(loadRunbookPlan(paths.plan)) : VARIABLES,
    fields: isRunbook ? [] : Object.keys(CLUSTER_RULES.fields),
    known: isOurs ? known : undefined,
    cache: join(CHECKOUT, 'node_modules', '.cache', 'kfs-linted', isOurs ? 'ours' : 'other'),
  });
  const findings = result.findings.map(finding => withPathFromHere(finding, book));
  if (findings.length > 0) process.exitCode = EXIT.failed;
  if (json) {
    process.stdout.write(`${JSON.stringify({ ...result, findings })}\n`);
    return;
  }
  for (const notice of result.notices) process.stderr.write(`kfs lint: ${notice}\n`);
  for (const finding of findings) process.stdout.write(`${formatFinding(finding)}\n`);
  const of = `${count(result.chapters, 'chapter')}, ${count(result.steps, 'step')}`;
  const verdict =
    findings.length === 0 ? paint('green', 'no problems') : paint('red', count(findings.length, 'finding'));
  process.stdout.write(`${of}: ${verdict}\n`);
}

/** As a terminal or an editor can open it. */
function withPathFromHere(finding: Finding, book: string): Finding {
  const path = relative(process.cwd(), resolve(book, finding.place.file));
  return { ...finding, place: { ...finding.place, file: path } };
}
