/** Metrics and logs with history: the plan's field `metrics`. */

import { z } from 'zod';
import { link, log, patient } from '../observe/health/alert-kind.ts';
import { type Feature, variable } from '../plan/feature.ts';
import { say } from '../plan/fields.ts';
import type { Rule } from '../plan/rule.ts';

/** The name of the site with the graphs, and of its namespace. */
export const METRICS_SITE = 'metrics';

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

const SITE_LINE = `\`- { name: ${METRICS_SITE}, namespace: ${METRICS_SITE} }\``;

/** The collectors and the browser reach the servers only through the ingress controller. */
const metricsRule: Rule = ({ metrics, applications }) => {
  if (!metrics) return [];
  if (!applications) {
    const next = `add \`applications\` as in the chapter Your applications, with the site ${SITE_LINE}`;
    return [{ path: ['metrics'], what: 'metrics and logs need the ingress controller', next }];
  }
  const sites = applications.sites ?? [];
  const index = sites.findIndex(site => site?.name === METRICS_SITE);
  if (index < 0) {
    const next = `add ${SITE_LINE} to \`applications.sites\``;
    return [{ path: ['metrics'], what: 'metrics and logs need a site', next }];
  }
  if ((sites[index]?.namespace ?? METRICS_SITE) === METRICS_SITE) return [];
  const what = `the site ${METRICS_SITE} has its route in the namespace ${METRICS_SITE}`;
  return [{ path: ['applications', 'sites', index, 'namespace'], what, next: `write ${SITE_LINE}` }];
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
  rules: [metricsRule],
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
