/** What `kfs start` does for a cluster, besides serving the book. */
import { ChapterCheckpoints } from '../../../cluster/in-lab/checkpoints/chapters.ts';
import { LabPreparer } from '../../../cluster/in-lab/preparer.ts';
import { labWork } from '../../../cluster/in-lab/work.ts';
import type { ClusterRunner } from '../../../cluster/plan/for-runner.ts';
import { LabService } from '../../../cluster/services/lab.ts';
import { clusterServices } from '../../../cluster/services/services.ts';
import { isGood } from '../../../runner/events.ts';
import type { Hub } from '../../../runner/server/hub.ts';
import { CHECKOUT } from '../../../runner/state.ts';
import type { Globals } from '../../context.ts';
import { labLine } from '../../terminal/lab-line.ts';
import { saveChapterEnd } from '../run/checkpoints.ts';
import { letMachinesJoin } from './newcomers.ts';
import type { StartOptions } from './options.ts';

const LAB_LATER = "\nkfs: the lab wasn't ready yet. The next start continues its preparation.";

export function servedCluster(at: Globals, options: StartOptions, runner: ClusterRunner) {
  const news = new LabService();
  const line = labLine(at.json);
  const lab = new LabPreparer(labWork(at.paths), state => {
    news.show(state);
    line(state);
  });
  news.retry = () => lab.start();
  let noMoreJoins = () => {};
  return {
    services: clusterServices(runner, at.paths, news),
    /** Nothing waits for this work. Another book has no use for our lab. */
    begin({ series }: Hub): void {
      saveChapterEnds(at, runner, series);
      if (options.lab && at.book === CHECKOUT) lab.start();
      noMoreJoins = letMachinesJoin(at, runner, series);
    },
    /** Returns what the reader should know about unfinished work. */
    async end(): Promise<string> {
      noMoreJoins();
      const halfWay = lab.working;
      await lab.stop();
      return halfWay ? LAB_LATER : '';
    },
  };
}

/** As with `kfs run`, a reader who clicks through the book can return to the end of a chapter. */
function saveChapterEnds({ paths }: Globals, runner: ClusterRunner, series: Hub['series']): void {
  const checkpoints = new ChapterCheckpoints(paths, false);
  let saving = Promise.resolve();
  series.between = () => saving;
  runner.subscribe((event, cell) => {
    if (event.type !== 'run.finished' || !cell || !isGood(event.outcome)) return;
    saving = saving.then(() => saveChapterEnd(checkpoints, runner, cell.step));
  });
}
