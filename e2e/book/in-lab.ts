/** A lab for one suite, in a state directory of its own. Nothing of it is left, unless it is to be kept. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { probe } from '../../lab/probe.ts';
import { failure, type Suite } from '../harness/suite.ts';
import { BookLab, UP } from './book-lab.ts';

type Work = (lab: BookLab) => Promise<unknown>;

/** `work` starts the lab itself, and `continues` if it can use a kept one. Where none can run, the suite fails with the reason. */
export const inLab =
  (name: string, work: Work, { continues = false } = {}): Suite['run'] =>
  async context => {
    if (context.continue && !continues) return failure("didn't run: this suite can't continue in a kept lab");
    const lacks = probe().filter(({ ok, needed }) => needed && !ok);
    const why = lacks.map(({ what, why }) => `${what}: ${why}`).join('; ');
    if (why) return failure(`didn't run: this host can't run a lab: ${why}`);
    const lab = new BookLab(
      context.continue ? resolve(context.continue) : mkdtempSync(join(tmpdir(), `kfs-${name}-`)),
      context,
    );
    console.log(`what isn't shown here is in ${lab.log}`);
    try {
      return await lab.count(work);
    } finally {
      // A step of the workstation goes on when the run that began it is interrupted.
      if (context.signal.aborted) await lab.shown(['stop'], new AbortController().signal);
      if (context.keep || context.continue)
        console.log(`\nThe lab still runs. To end it: kfs --state ${lab.state} lab down --erase`);
      else {
        await lab.lab.down({ erase: true });
        rmSync(lab.state, { recursive: true, force: true });
      }
    }
  };

/** For a suite that goes on from a cluster of one machine, as the book makes it up to the chapter `builtTo`. */
export const onCluster = (name: string, work: Work, builtTo = 'one-machine/proof'): Suite['run'] =>
  inLab(name, async lab => {
    await lab.succeeds(UP);
    // What is named would be run in any case; between two steps, what is kept is restored.
    await lab.runBook('--to', 'plan');
    await lab.runBook('--from', 'plan-show', '--to', builtTo, '--prove', '--destroy', 'n1');
    await work(lab);
  });
