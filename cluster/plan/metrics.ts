/** Metrics and logs with history: the plan's field `metrics`. */
import { z } from 'zod';
import { say } from './fields.ts';
import type { Rule } from './rule.ts';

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

export const metrics = z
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
export const metricsRule: Rule = ({ metrics, applications }) => {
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
