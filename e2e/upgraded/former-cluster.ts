/** Builds a cluster with the program and the book of an earlier edition. */
import { appendFileSync, mkdtempDisposableSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setInPlan } from '../../cluster/plan/edit.ts';
import { relocate } from '../../cluster/state/relocate.ts';
import { BOOK_FOLDER } from '../../runner/state.ts';
import { succeeded, UP } from '../book/book-lab.ts';
import { optionalSteps, shortestWay } from '../book/shortest-way.ts';
import { planOptionalChapters } from '../living/optional.ts';
import type { TestCluster } from '../living/trials.ts';
import { type Edition, unpack } from './edition.ts';
import { formerSteps } from './former-book.ts';

export const MACHINES = ['n1', 'n2', 'n3'];

/** By then, a cluster has everything that it could lose. */
export const lastStep = (machines: number): string => (machines > 1 ? 'scale-single' : 'proof-shop-open');

/** With these, Flux deploys a Secret, a chart, and Miniflux with a database of CloudNativePG. */
export const LESSONS = ['apps-news-images', 'gitops-clone', 'gitops-secret', 'gitops-feeds', 'gitops-chart'];

/** The lab is today's, because earlier ones can't be closed. Only one machine can have the `optional` chapters. */
export async function buildEarlier(
  cluster: TestCluster,
  edition: Edition,
  { machines = 1, optional = false },
): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'kfs-edition-'));
  const book = folder.path;
  unpack(edition, book);
  const earlier = async (...args: string[]) => {
    // Today's lab has written both, and no earlier edition had a format number.
    setInPlan(cluster.paths.plan, ['format'], null);
    rmSync(cluster.paths.about, { force: true });
    const asked = edition.adapt
      ? cluster.attempt(['--book', book, ...args])
      : cluster.attempt(args, join(book, 'kfs'));
    return succeeded(await asked);
  };
  const sizes = optional ? ['--memory=6144', '--data=24'] : [];
  const up = () => cluster.kfs(...UP, '--disk', edition.disk ?? '32', ...sizes);

  await up();
  if (machines > 1) {
    await earlier('plan', 'add', String(machines - 1));
    await up();
  }
  // Without --fresh, the earlier program could restore a saved chapter in a lab of its own, which is open.
  await earlier('run', '--to', 'plan', '--fresh');
  const steps = await formerSteps(book);
  const ids = shortestWay(steps, lastStep(machines), machines);
  await earlier('run', ...ids, '--fresh', '--destroy', ...MACHINES.slice(0, machines));
  if (optional) {
    // Up to 1.1.0, the field `metrics` didn't bring its site.
    await planOptionalChapters(cluster, 'metrics');
    // Up to 1.1.0, lego followed a wildcard CNAME such as the lab's. The upgrade must do without this line.
    const file = join(cluster.paths.pki, 'acme/credentials');
    const credentials = readFileSync(file);
    appendFileSync(file, 'LEGO_DISABLE_CNAME_SUPPORT=true\n');
    await earlier('run', ...optionalSteps(steps, LESSONS), '--fresh');
    writeFileSync(file, credentials);
  }
  // A reader updates the checkout in place, so the scripts that call its `kfs` get today's.
  await relocate([cluster.paths.bin], { [book]: BOOK_FOLDER });
  await cluster.fill();
}
