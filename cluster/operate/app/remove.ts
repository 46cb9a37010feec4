/** Takes an application out of the plan, and moves its namespace to the trash. After any interruption, it goes on. */
import { existsSync } from 'node:fs';
import { z } from 'zod';
import { KfsError } from '../../../base/errors.ts';
import { STEPS } from '../../known-steps.ts';
import { getAll, type Kubectl } from '../../kubernetes/kubectl.ts';
import { reservedBy } from '../../plan/namespaces.ts';
import { folderOf, type Means, prepare, pushLine } from './sites.ts';

const claim = z
  .object({
    metadata: z.object({ name: z.string() }),
    spec: z.object({ storageClassName: z.string().default('') }),
  })
  .transform(({ metadata, spec }) => ({
    name: metadata.name,
    inTrash: ['block', 'shared'].includes(spec.storageClassName),
    retained: spec.storageClassName === 'block-kept',
  }));

/** Changes nothing until `run` is called. */
export async function planRemoval(means: Means, kubectl: Kubectl, name: string) {
  const { plan, paths, runner } = means;
  const owner = reservedBy(name, 'person', plan);
  if (owner)
    throw new KfsError('refused', `the namespace ${name} belongs to ${owner}`, {
      next: 'name one of your applications',
    });
  const sites = plan.applications?.sites ?? [];
  const removals = (path: string[], namespaces: string[] = []) =>
    namespaces.flatMap((one, at) => (one === name ? { path: [...path, at], value: null } : [])).reverse();
  const namespaces = sites.map(({ namespace }) => namespace);
  const edits = [
    ...removals(['applications', 'sites'], namespaces),
    ...removals(['gitops', 'namespaces'], plan.gitops?.namespaces),
  ];
  if (edits.length === 0 && !(await kubectl(['get', 'namespace', name, '--ignore-not-found'])))
    throw new KfsError('usage', `neither the plan nor the cluster has the namespace ${name}`, {
      next: 'see the namespaces: kfs shell kubectl get namespaces',
    });
  const hasFlux = (runner.cell(STEPS.app.gitops, 'workstation')?.status ?? 'todo') !== 'todo';
  if (hasFlux && existsSync(folderOf(means, name))) {
    throw new KfsError('refused', `your repository still has apps/${name}, which Flux would deploy`, {
      next: `remove it, which stops the application and keeps its data. Then run the same command again:\n\n${pushLine(paths, 'Remove', name)}`,
    });
  }
  const change = prepare(means, edits);
  return {
    sites: sites.filter(({ namespace }) => namespace === name).map(site => site.name),
    claims: await getAll(kubectl, claim, 'pvc', `--namespace=${name}`),
    async run() {
      if (hasFlux) await leaveFlux(means, kubectl, name);
      const obstacle = await change();
      // Only now has the ingress controller let go of the namespace, which a policy protects until then.
      if (!obstacle) await kubectl(['delete', 'namespace', name, '--ignore-not-found', '--timeout=5m']);
      return obstacle;
    },
  };
}

const KEEP = 'kustomize.toolkit.fluxcd.io/prune';

/**
 * Flux may delete no data, and retries forever what it fails to prune. So it must drop the objects from its inventory while
 * it can still read them. They stay for the namespace's copy in the trash.
 */
async function leaveFlux({ program }: Means, kubectl: Kubectl, name: string): Promise<void> {
  const ids = '--output=jsonpath={.status.inventory.entries[*].id}';
  const kindsLeft = async () => {
    const listed = await kubectl(['get', 'kustomization/apps', '--namespace=flux-system', ids]);
    // An id is NAMESPACE_NAME_GROUP_KIND.
    const own = listed.split(' ').filter(id => id.startsWith(`${name}_`));
    return [...new Set(own.map(id => id.split('_').slice(-2).reverse().filter(Boolean).join('.')))].join();
  };
  const kinds = await kindsLeft();
  const annotate = (change: string) =>
    kinds && kubectl(['annotate', kinds, '--all', '--overwrite', `--namespace=${name}`, change]);
  await annotate(`${KEEP}=disabled`);
  const said = await program('gitops', 'sync').catch((error: Error) => error.message);
  await annotate(`${KEEP}-`);
  if (await kindsLeft())
    throw new KfsError('refused', `Flux still deploys objects in ${name}:\n${said}`, {
      next: 'push a commit that removes their manifests, see that `gitops status` shows it, and run the same command again',
    });
}
