/** Gives an application its namespace, its site, Flux's rights, and its first manifests. */
import { existsSync, globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KfsError } from '../../../base/errors.ts';
import { adviceOn, isMet } from '../../../runner/book/conditions.ts';
import { STEPS } from '../../known-steps.ts';
import type { PlanEdit } from '../../plan/edit.ts';
import { CLUSTER_RULES } from '../../plan/for-runner.ts';
import { reservedBy } from '../../plan/namespaces.ts';
import { manifestsOf, type Workload } from './manifests.ts';
import { cloneOf, folderOf, type Means, prepare } from './sites.ts';

export type Wanted = Omit<Workload, 'database'> & { database?: boolean | undefined };

/** Without `wanted`, it writes no manifests. `kept`: the folder has other manifests than these, and stays as it is. */
export async function addApp(means: Means, name: string, wanted?: Wanted) {
  const { plan, paths } = means;
  assertFree(means, name);
  assertHas(means, 'applications');
  if (wanted?.database) assertHas(means, 'operators');
  if (plan.gitops) assertHas(means, 'gitops');
  if (wanted && plan.gitops && !existsSync(join(cloneOf(paths), '.git')))
    throw new KfsError('refused', `your repository has no clone in ${cloneOf(paths)}`, {
      next: `run kfs run ${STEPS.app.clone} --force`,
    });
  const { sites } = plan.applications!;
  const edits: PlanEdit[] = [];
  if (!sites.some(site => site.name === name))
    edits.push({ path: ['applications', 'sites', sites.length], value: { name, namespace: name } });
  if (plan.gitops && !plan.gitops.namespaces.includes(name))
    edits.push({ path: ['gitops', 'namespaces', plan.gitops.namespaces.length], value: name });
  const change = prepare(means, edits);
  const database = wanted?.database ? await postgresImage(means) : undefined;
  const folder = folderOf(means, name);
  const obstacle = await change();
  if (obstacle || !wanted) return { obstacle, folder, kept: false };

  const [file, text] = [join(folder, `${name}.yaml`), manifestsOf(name, { ...wanted, database }, plan)];
  if (globSync('*', { cwd: folder }).length === 0) {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, text, { flag: 'wx' });
  }
  return { folder, kept: !existsSync(file) || readFileSync(file, 'utf8') !== text };
}

function assertFree({ plan }: Means, name: string): void {
  const owner =
    reservedBy(name, 'person', plan) ??
    reservedBy(name, 'gitops', plan) ??
    (`applications.sites.${name}` in CLUSTER_RULES.fields && "the book's lessons");
  const other = plan.applications?.sites.find(site => site.name === name && site.namespace !== name);
  const next = 'give the application another name';
  if (owner) throw new KfsError('refused', `the namespace ${name} belongs to ${owner}`, { next });
  if (other)
    throw new KfsError('refused', `the site ${name} exists, in the namespace ${other.namespace}`, { next });
}

function assertHas({ plan, runner }: Means, field: 'applications' | 'operators' | 'gitops'): void {
  const { cluster, next, lines } = adviceOn(CLUSTER_RULES.fields, field);
  if (!isMet(field, plan))
    throw new KfsError('refused', `this application needs ${cluster}`, {
      next: `${next}, and then run \`kfs run\`. For example:\n\n${lines.trimEnd()}`,
    });
  if (runner.cells().some(({ step, status }) => step === STEPS.app[field] && status === 'todo'))
    throw new KfsError('needs-unproven', `the plan has \`${field}\`, but the cluster doesn't yet`, {
      next: 'run `kfs run`, and then the same command again',
    });
}

/** The tag moves with each build, and all instances must run the same one. */
async function postgresImage({ plan, program }: Means): Promise<string> {
  const image = `registry.${plan.domain}:5000/postgresql:17`;
  return `${image}@${await program('registry-crane', 'digest', image)}`;
}
