/**
 * The three traces of the lab, as `kfs trace --record` wrote them. They hold only evidence, so a change of the
 * sentences needs no new recording.
 */
import { evidenceSchema } from '../../cluster/observe/trace/evidence.ts';
import apply from './recordings/apply.json' with { type: 'json' };
import kubelet from './recordings/kubelet.json' with { type: 'json' };
import scheduler from './recordings/scheduler.json' with { type: 'json' };

export const RECORDINGS = {
  apply: evidenceSchema.parse(apply),
  scheduler: evidenceSchema.parse(scheduler),
  kubelet: evidenceSchema.parse(kubelet),
};
