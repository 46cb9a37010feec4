/** `kfs export`: a chapter as one script a machine, for a person with no runner. */

import { join, relative, resolve } from 'node:path';
import type { Command } from 'commander';
import { notAmong } from '../../base/errors.ts';
import { renderEnv } from '../../cluster/plan/environment.ts';
import type { Chapter, Manifest, Step } from '../../runner/book/manifest.ts';
import { ofLab } from '../../runner/plan.ts';
import { exportChapter } from '../../runner/publish/export/script.ts';
import { type Exported, writeScripts } from '../../runner/publish/export/write.ts';
import { Book } from '../../runner/run/cells/subjects.ts';
import { environmentsOf } from '../../runner/run/environment.ts';
import { type Globals, globals } from '../context.ts';
import { rulesOf } from '../open-book.ts';
import { printResult } from '../terminal/result.ts';

const HELP = `
Each script needs no other file. It contains the chapter's steps for one
machine, exactly as in the book, and the values from the plan. Copy the script
to its machine, and run it with bash.

The script prints each heading, skips steps whose check already passes, and
stops at the first failure. It asks before a step destroys something. If another
machine or a person must do something first, the script waits.

After a change to the plan, export again. The script of a machine that's gone
is renamed to MACHINE.sh.outdated.

  kfs export                               write all chapters to .kfs/export
  kfs export one-machine/etcd --out etcd   write one chapter, to
                                           etcd/one-machine-etcd/MACHINE.sh`;

export function register(cli: Command): void {
  cli
    .command('export')
    .argument('[chapter]', 'a chapter, such as one-machine/etcd (default: all chapters)')
    .option('--out <dir>', 'directory for the scripts (default: export in the state directory)')
    .addHelpText('after', HELP)
    .action(async (chapter: string | undefined, flags: { out?: string }, command: Command) => {
      const all = globals(command);
      await exportBook(chapter, resolve(flags.out ?? join(all.paths.root, 'export')), all);
    });
}

async function exportBook(wanted: string | undefined, out: string, at: Globals): Promise<void> {
  const { book, paths, json } = at;
  const rules = rulesOf(at);
  const { compileBook } = await import('../../runner/book/compile.ts');
  const manifest = await compileBook(book);
  const plan = rules.load(paths);
  const planned = new Book(manifest, plan, rules);
  const source = {
    steps: manifest.steps.filter(step => !step.asked && !step.undoes && (!step.labOnly || ofLab(plan))),
    subjectsOf: ({ id }: Step) => planned.subjects(id),
    renderEnv,
    environment: environmentsOf(planned, paths),
  };
  const known = [...manifest.chapters, ...pagesOf(manifest)];
  const asked = chaptersOf(manifest, wanted);
  const exported = writeScripts(out, asked.map(folderOf), folder => {
    const chapter = [...asked, ...known].find(one => folderOf(one) === folder);
    return chapter ? exportChapter({ chapter, ...source }) : new Map();
  });
  report(exported, plan !== null, json);
}

const folderOf = ({ slug }: Chapter): string => slug.replaceAll('/', '-');

const pagesOf = ({ chapters }: Manifest): Chapter[] =>
  chapters.flatMap(one => one.pages.map(page => ({ ...one, ...page, pages: [page] })));

function chaptersOf(manifest: Manifest, wanted: string | undefined): Chapter[] {
  if (wanted === undefined) return manifest.chapters;
  const slug = wanted.replace(/^\/|\/$/g, '');
  const isWanted = (one: Chapter): boolean => one.slug === slug || one.slug.split('/').at(-1) === slug;
  const found = manifest.chapters.find(isWanted) ?? pagesOf(manifest).find(isWanted);
  if (found) return [found];
  const slugs = manifest.chapters.map(one => one.slug);
  throw notAmong(`the book has no chapter ${wanted}`, slugs);
}

function report({ files, renamed, outdated }: Exported, hasPlan: boolean, json: boolean): void {
  const tell = (line: string) => process.stderr.write(`kfs export: ${line}\n`);
  const short = (file: string) => relative('.', file);
  printResult({ json }, { files, renamed, outdated }, files.map(short));
  if (json) return;
  for (const { to } of renamed) tell(`renamed a script that the plan no longer needs to ${short(to)}`);
  const list = outdated.map(file => `\n  ${short(file)}`).join('');
  if (list) tell(`these scripts are outdated, so export their chapters again or delete them:${list}`);
  if (files.length === 0) tell('this chapter has no step for any machine of the plan');
  if (!hasPlan)
    tell(
      'there is no plan, so only the steps for the workstation were exported (create a plan: kfs plan init)',
    );
}
