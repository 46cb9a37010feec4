/** The lab behind a state directory, made or brought up as `kfs start` does it, and waited for. */
import { KfsError } from '../../../base/errors.ts';
import { onInterrupt } from '../../../base/interrupt.ts';
import { LabPreparer } from '../../../cluster/in-lab/preparer.ts';
import { labWork } from '../../../cluster/in-lab/work.ts';
import type { LabPreparation } from '../../../cluster/services/messages.ts';
import type { Globals } from '../../context.ts';
import { labLine } from '../../terminal/lab-line.ts';

/** Resolves when it is up; its plan is there then. What is half done when Ctrl-C comes is gone on with the next time. */
export async function readyLab({ paths, json }: Globals): Promise<void> {
  const line = labLine(json);
  const { promise, resolve, reject } = Promise.withResolvers<LabPreparation | null>();
  const keeping = new LabPreparer(labWork(paths), state => {
    if (state?.state === 'working') line(state);
    else resolve(state);
  });
  const interrupt = () => {
    const next = 'run the same command again to continue the preparation';
    const end = () => reject(new KfsError('interrupted', "the lab isn't ready yet", { next }));
    void keeping.stop().then(end, end);
  };
  const end = onInterrupt(interrupt);
  try {
    keeping.start();
    const ended = await promise;
    line(ended?.state === 'failed' ? null : ended);
    if (ended?.state !== 'failed') return;
    const { message, next = 'see what this computer allows: kfs lab probe', impossible } = ended;
    throw new KfsError(impossible ? 'host-unsupported' : 'lab-failed', `there is no lab: ${message}`, {
      next,
    });
  } finally {
    end();
  }
}
