/** Lets a newer edition of the book restore a backup with the Kubernetes and the etcd that wrote it. */

import { KfsError } from '../../../base/errors.ts';
import type { StatePaths } from '../../../runner/state.ts';
import { versionInMirror } from '../../migrations/backups.ts';
import { planDigest, savePlan } from '../../plan/edit.ts';
import { parsePlan, readPlanText } from '../../plan/load.ts';
import { VERSIONS } from '../../plan/versions.ts';
import type { Backup } from '../backup/catalog.ts';
import { minorsUp } from '../upgrade/versions.ts';
import { planWith } from '../upgrade/way-back.ts';
import { buildable } from './software.ts';

/** Writes the backup's versions into the plan, where they differ. */
export function holdVersions(
  paths: StatePaths,
  backup: Backup,
  mirror: string,
  tell: (line: string) => void,
): void {
  for (const component of ['kubernetes', 'etcd'] as const) {
    const text = readPlanText(paths.plan);
    const { plan } = parsePlan(text, paths.plan);
    const version = backup.versions[component] ?? versionInMirror(mirror, component);
    if (!version || !plan) {
      tell(
        `check that \`kfs plan show\` has the version of ${component} that the cluster had: ${version ?? 'unknown'}`,
      );
      continue;
    }
    if (plan.versions[component] === version) continue;
    savePlan(paths.plan, planWith(text, { [component]: version }, paths.plan).text, planDigest(text));
    tell(
      `the plan holds ${component} at ${version}, as in the backup. After the restore, delete that line, and run: kfs upgrade`,
    );
    if (Math.abs(minorsUp({ from: version, to: VERSIONS[component] })) > 1)
      tell(
        `this book is for ${component} ${VERSIONS[component]}, so its steps may fail. The backup's edition is ${backup.edition ?? 'unknown'}`,
      );
  }
}

/** Throws if the plan names a version that only the backups' own mirror has. */
export function assertBuildable(paths: StatePaths, { edition }: Backup): void {
  const { plan } = parsePlan(readPlanText(paths.plan), paths.plan);
  const known = buildable();
  for (const component of ['kubernetes', 'etcd', 'containerd'] as const) {
    const wanted = plan?.versions[component];
    if (!wanted || known.some(({ name, version }) => name === component && version === wanted)) continue;
    throw new KfsError('refused', `this edition can neither verify nor build ${component} ${wanted}`, {
      next: `use the backup's edition (${edition ?? 'unknown'}). If no machine or key was stolen, you can add --trust-software instead`,
    });
  }
}
