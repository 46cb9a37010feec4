/** Metrics and logs with history: the plan's field `metrics`. */

import { z } from 'zod';
import { link, log, patient } from '../observe/health/alert-kind.ts';
import { type Feature, variable } from '../plan/feature.ts';
import { say } from '../plan/fields.ts';
import type { Rule } from '../plan/rule.ts';
import { METRICS_SITE } from '../plan/sites.ts';

export const METRICS_DEFAULTS = { days: 30, gibibytes: 2 };

const whole = (unit: keyof typeof METRICS_DEFAULTS, most: number) => {
  const error = ({ input }: { input?: unknown }) =>
    say(
      `\`${String(input)}\` isn't a number of ${unit} from 1 to ${most}`,
      `write a whole number, such as \`${METRICS_DEFAULTS[unit]}\``,
    );
  return z.int().min(1, { error }).max(most, { error }).default(METRICS_DEFAULTS[unit]);
};

const metrics = z
  .strictObject({
    days: whole('days', 3650).describe('How many days of metrics and logs to keep: a number, such as `30`.'),
    gibibytes: whole('gibibytes', 1024).describe(
      'The size in GiB of each of the two volumes, for metrics and for logs: a number, such as `2`. It can only grow.',
    ),
  })
  .optional()
  .describe(
    'Metrics and logs with history. Without this field, the steps of their chapter have nothing to do.',
  );

/** The collectors and the browser reach the servers only through the ingress controller, at a site that comes with the field. */
const metricsRule: Rule = ({ metrics, applications }) => {
  if (!metrics || applications) return [];
  const next = 'add `applications` to the plan, or run `kfs lab applications`';
  return [{ path: ['metrics'], what: 'metrics and logs need the ingress controller', next }];
};

const siteApart: Rule = ({ metrics, applications, machines = [], api, domain }) => {
  if (!metrics) return [];
  const what = `${METRICS_SITE} is the name of the site with the graphs`;
  const paths = [
    ...machines.map((one, at) => one?.name === METRICS_SITE && ['machines', at, 'name']),
    api?.name === `${METRICS_SITE}.${domain}` && ['api', 'name'],
    ...(applications?.sites ?? []).map(
      ({ name, namespace = name } = {}, at) =>
        name === METRICS_SITE && namespace !== name && ['applications', 'sites', at, 'name'],
    ),
  ];
  return paths.flatMap(path => (path ? [{ path, what, next: 'choose another name' }] : []));
};

declare module '../plan/plan.ts' {
  interface FeatureSchemas {
    metrics: typeof metrics;
  }
}

export const metricsFeature: Feature = {
  field: 'metrics',
  schema: metrics,
  advice: {
    cluster: 'a cluster that keeps metrics and logs',
    next: 'add `metrics` to the plan',
    lines: 'metrics:\n  days: 30\n',
  },
  need: ({ metrics = METRICS_DEFAULTS }) => ({
    everyNode: 150,
    oneNode: 250,
    ceph: 2 * 1024 * metrics.gibibytes,
  }),
  rules: [metricsRule, siteApart],
  variables: [
    variable('KFS_METRICS_DAYS', 'how many days of metrics and logs are kept', plan =>
      String((plan.metrics ?? METRICS_DEFAULTS).days),
    ),
    variable('KFS_METRICS_GIBIBYTES', 'the size of the volume for metrics, and of that for logs', plan =>
      String((plan.metrics ?? METRICS_DEFAULTS).gibibytes),
    ),
  ],
  namespaces: [
    { names: /^metrics$/, owner: 'the cluster', permits: ['site'], when: 'metrics' },
    { names: /^metrics$/, owner: "the book's steps", permits: ['site', 'person'] },
  ],
  alerts: {
    metrics: patient(
      "The machine's metrics don't reach their server.",
      log('vmagent'),
      link('Metrics and graphs', 'living-with-it/metrics'),
    ),
    logs: patient(
      "The machine's journal doesn't reach its server.",
      'kubectl get pods --namespace=metrics',
      link('Logs and queries', 'living-with-it/metrics-logs'),
    ),
  },
};
