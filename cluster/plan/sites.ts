/** The names and namespaces of the cluster's web sites. */
import type { Plan } from './plan.ts';

/** The ingress controller's namespace, and the name of the site that it serves itself. */
export const DOOR = 'front-door';

/** The name of the site with the graphs, and of its namespace. */
export const METRICS_SITE = 'metrics';

function sitesOf({ applications, metrics }: Plan) {
  const own = [DOOR, ...(metrics ? [METRICS_SITE] : [])].map(name => ({ name, namespace: name }));
  return applications ? [...own, ...applications.sites] : [];
}

/** Sorted, so that another order in the plan changes neither the certificate nor the controller's pods. */
const sorted = (words: string[]): string[] => [...new Set(words)].sort();

const namesIn = (plan: Plan, domain: string | undefined): string[] =>
  domain ? sorted(sitesOf(plan).map(({ name }) => `${name}.${domain}`)) : [];

export const siteNames = (plan: Plan): string[] => namesIn(plan, plan.domain);

export const publicSiteNames = (plan: Plan): string[] => namesIn(plan, plan.applications?.public?.domain);

export const sitePairs = (plan: Plan): string[] =>
  sorted(sitesOf(plan).map(({ name, namespace }) => `${namespace}/${name}`));

export const siteNamespaces = (plan: Plan): string[] =>
  sorted(sitesOf(plan).map(({ namespace }) => namespace));
