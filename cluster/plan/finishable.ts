/** What keeps a valid plan from the book's end. Such a plan still loads, so that a cluster made with it keeps working. */

import { placeOf, readSource } from '../../base/yaml-source.ts';
import LIMITS from '../../software/os-image/dracut/35kfs/disk-limits.json' with { type: 'json' };
import { type ParsedPlan, parsePlan } from './load.ts';
import { subjectsOf } from './plan.ts';

/** As `parsePlan`, for whoever checks a plan or writes a new one. */
export function parseFinishablePlan(text: string, file: string): ParsedPlan {
  const parsed = parsePlan(text, file);
  if (!parsed.plan || subjectsOf(parsed.plan, 'storage').length > 0) return parsed;
  const path = ['machines', 0, 'roles'];
  const issue = {
    path,
    place: placeOf(readSource(text, file), path),
    what: "no machine has the role storage, so the book can't get past Ceph",
    next: `give the first machine that role and a data disk. If its only disk has ${LIMITS.sharedGiB} GiB or more, write \`system\` as its data disk`,
  };
  return { issues: [issue] };
}
