/** `kfs lab back`: puts the machines back to the end of a chapter, after an experiment that went wrong. */
import type { Command } from 'commander';
import { duration } from '../../../base/duration.ts';
import { KfsError } from '../../../base/errors.ts';
import { ChapterCheckpoints, holdsAgain } from '../../../cluster/in-lab/checkpoints/chapters.ts';
import { assertReplaceable } from '../../../cluster/in-lab/real-keys.ts';
import { openRunner } from '../../../cluster/operate/open.ts';
import { compileBook } from '../../../runner/book/compile.ts';
import { globals } from '../../context.ts';
import { tellDue } from '../../terminal/due.ts';
import { printResult } from '../../terminal/result.ts';

const HELP = `
\`kfs run\` saves the lab at the end of each chapter: the machines' disks, your progress,
keys, and plan. This command restores all of them and switches the machines on. What
you've done since is gone.

  kfs lab back one-machine/ceph       return to the end of the chapter
  kfs lab back                        list the chapters that you can return to`;

export function registerBack(lab: Command): void {
  lab
    .command('back [chapter]')
    .description('return to the end of a chapter')
    .addHelpText('after', HELP)
    .action(async (chapter: string | undefined, _flags: object, command: Command) => {
      const context = globals(command);
      const checkpoints = new ChapterCheckpoints(context.paths, false);
      const { chapters } = await compileBook(context.book);
      const saved = await checkpoints.chapters();
      const known = chapters.filter(({ slug }) => saved.includes(slug));
      const lines = known.map(({ slug, title }) => `${slug.padEnd(32)}  ${title}`);
      if (chapter === undefined)
        return printResult(
          context,
          known.map(({ slug }) => slug),
          lines,
        );
      assertReplaceable(context.paths);
      const end = known.find(({ slug }) => slug === chapter || slug.endsWith(`/${chapter}`));
      const state = end && (await checkpoints.endOf(end.slug));
      if (!end || !state) {
        const names = known.map(({ slug }) => slug).join(', ');
        throw new KfsError('usage', `no saved state of the lab is from the end of ${chapter}`, {
          next: names ? `there are: ${names}` : '`kfs run` saves one at the end of each chapter',
        });
      }
      const begun = performance.now();
      process.stderr.write(`restoring the end of ${end.title}, and starting the machines\n`);
      await checkpoints.restore(state);
      tellDue(context); // with certificates that have expired, the checks below would wait in vain
      process.stderr.write("waiting until the chapter's checks pass\n");
      await using runner = await openRunner(context);
      await holdsAgain(runner, { chapter: end.slug, title: end.title });
      process.stderr.write(`back at the end of ${end.title} after ${duration(performance.now() - begun)}\n`);
      printResult(context, { restored: end.slug });
    });
}
