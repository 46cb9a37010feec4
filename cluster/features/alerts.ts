/** Where messages go: the plan's field `alerts`. */

import { z } from 'zod';
import { link, patient, urgent } from '../observe/health/alert-kind.ts';
import { type Feature, multicastName, variable } from '../plan/feature.ts';
import { hour, oddCharacter, say } from '../plan/fields.ts';
import type { Plan } from '../plan/plan.ts';
import type { Finding } from '../plan/rule.ts';

/** Steps write both values into a file for the shell, so no other characters are safe. */
const SERVER = /^(https?:\/\/[\w.-]+(:\d+)?(\/[\w.-]+)+|smtps?:\/\/[\w.-]+(:\d+)?\/?)$/;
const EMAIL = /^\w[\w.+=-]*@[\w.-]+$/;

const ALERTS_HOUR = 8;

export const alerts = z
  .strictObject({
    server: z
      .string()
      .refine(text => SERVER.test(text), {
        // The value isn't quoted, because it may contain a login.
        error: ({ input }) =>
          say(
            'that is neither a topic of ntfy nor a mail server',
            (/[@?]/.test(String(input)) ? undefined : oddCharacter(String(input))) ??
              'write `https://HOST/TOPIC` or `smtps://HOST:465`, without a login; the chapter Alerts has a file for that',
          ),
      })
      .describe(
        'A topic of ntfy (`https://HOST/TOPIC`), or a mail server (`smtps://HOST:465` or `smtp://HOST:587`).',
      ),
    email: z
      .string()
      .refine(text => EMAIL.test(text), {
        error: ({ input }) =>
          say(
            `\`${String(input)}\` isn't an e-mail address`,
            (/[<,;]/.test(String(input)) ? undefined : oddCharacter(String(input))) ??
              'write one address without a name, such as `me@example.org`',
          ),
      })
      .optional()
      .describe('With a mail server: the address that sends and receives the messages.'),
    hour: hour.default(ALERTS_HOUR).describe('The hour of the daily message, in UTC.'),
  })
  .refine(({ server, email }) => !server.startsWith('smtp') || email !== undefined, {
    path: ['server'],
    error: say('a mail server needs an address', 'add `email: YOU@YOUR-DOMAIN` below it'),
  })
  .refine(({ server, email }) => !server.startsWith('http') || email === undefined, {
    path: ['email'],
    error: say('ntfy takes no e-mail address', 'remove `email`, or name a mail server'),
  })
  .optional()
  .describe('Notifications about failures. To do without them, write `alerts: none`.');

function mailPort({ alerts }: Plan): Finding[] {
  const [, scheme, host, port] = alerts?.server.match(/^(smtps?):\/\/(.+):(25|465|587)\/?$/) ?? [];
  const [usual, kind] = port === '465' ? ['smtps', 'TLS from the start'] : ['smtp', 'STARTTLS'];
  if (!port || scheme === usual) return [];
  const what = `a mail server expects ${kind} at port ${port}`;
  return [{ path: ['alerts', 'server'], what, next: `write \`${usual}://${host}:${port}\`` }];
}

const PAGE = link('Alerts', 'living-with-it/alerts');
const HARDWARE = link('Alerts', 'living-with-it/alerts', 'test-disks-and-network-interfaces');

declare module '../plan/plan.ts' {
  interface FeatureSchemas {
    alerts: typeof alerts;
  }
}

export const alertsFeature: Feature = {
  field: 'alerts',
  schema: alerts,
  advice: {
    cluster: 'a cluster that sends alerts',
    next: 'add `alerts.server` to the plan, or run `kfs lab alerts`',
    lines: 'alerts:\n  server: https://ntfy.example.org/cluster\n',
  },
  warnings: [mailPort, plan => multicastName(plan.alerts?.server, 'alerts', 'server')],
  variables: [
    variable('KFS_ALERTS_SERVER', 'where alerts go; empty without alerts', plan => plan.alerts?.server ?? ''),
    variable('KFS_ALERTS_EMAIL', 'their e-mail address; empty for ntfy', plan => plan.alerts?.email ?? ''),
    variable('KFS_ALERTS_HOUR', 'the hour of the daily message, in UTC', plan =>
      String(plan.alerts?.hour ?? ALERTS_HOUR),
    ),
  ],
  alerts: {
    machine: urgent('A machine is off, frozen, or disconnected from the network.', 'kfs health', PAGE),
    pods: patient(
      "A pod crashes or isn't ready, so its application may be down.",
      'kubectl get pods --all-namespaces',
      PAGE,
    ),
    quotas: patient('A shared volume is nearly full.', 'kubectl get pvc --all-namespaces', PAGE),
    card: patient(
      'The network interface has hung. If that happens again, add another network card.',
      'sudo journalctl -e -p warning _TRANSPORT=kernel',
      HARDWARE,
    ),
    smart: urgent(
      "SMART predicts that a disk will fail, or can't be read.",
      'sudo smartctl --scan-open',
      HARDWARE,
    ),
    updates: patient(
      'The operating system lacks two months of security updates.',
      'kfs image build --fresh && kfs upgrade --os',
      PAGE,
    ),
  },
};
