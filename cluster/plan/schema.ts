/**
 * The form of `cluster.yaml`, written once: types, defaults, messages and the JSON Schema for editors come
 * from here. What a form cannot say (overlaps, doubles, sense) is in `sense.ts`.
 */

import { z } from 'zod';
import { FEATURES } from '../features/all.ts';
import { dhcpFields } from '../features/dhcp.ts';
import { PLAN_FORMAT } from '../migrations/plan.ts';
import {
  address,
  dataDisk,
  disk,
  domainName,
  file,
  host,
  label,
  mac,
  range,
  say,
  user,
  version,
} from './fields.ts';
import { CONSOLES, type FeatureSchemas, type Plan, ROLES } from './plan.ts';
import { NONE, SAFEGUARDS, type Safeguard } from './safeguards.ts';
import { COMPONENTS, type Component, VERSIONS } from './versions.ts';

const network = z
  .strictObject({
    subnet: range.describe(
      'The network that your router serves, such as `192.168.1.0/24`. It contains all machines.',
    ),
    router: address.describe(
      "The router's address. The router is every machine's default gateway and assigns the static leases.",
    ),
    dns: z
      .array(address)
      .min(1, say('there is no DNS server', 'name at least one (most routers are DNS servers)'))
      .optional()
      .describe('DNS servers for the machines. Default: the router.'),
    time: z
      .array(host)
      .min(1, say('there is no time server', 'name at least one, because certificates need correct clocks'))
      .optional()
      .describe('Time servers (NTP): addresses or full names. Default: the router.'),
    workstation: address.describe(
      "Your workstation's address in this network. The machines fetch software from it.",
    ),
    ...dhcpFields,
  })
  .describe('Your existing network. It needs only a router that assigns static leases.');

const api = z
  .strictObject({
    name: domainName
      .optional()
      .describe('Full DNS name of the Kubernetes API. Default: `api.` followed by the domain.'),
    address: address.describe(
      "The API's virtual IP: a free address in the subnet, or the control machine's own address if there is only one such machine.",
    ),
  })
  .describe('The name and address of the Kubernetes API, for one machine or several.');

const machine = z.strictObject({
  name: label.describe(
    "The machine's host name, a DNS label. It becomes part of certificates, so choose it once.",
  ),
  mac: mac.describe(
    "The MAC address of the machine's network card, by which the router identifies the machine.",
  ),
  address: address.describe('The address that the router always gives to this MAC address.'),
  roles: z
    .array(
      z.enum(ROLES, {
        error: ({ input }) =>
          say(`there is no role \`${String(input)}\``, `the roles are ${ROLES.join(', ')}`),
      }),
    )
    .min(1, say('the machine has no role', `give it one or more of ${ROLES.join(', ')}`))
    .describe(
      "The machine's tasks: etcd (the cluster's database), control (API server and controllers), storage (Ceph), node (runs pods).",
    ),
  disk: disk.describe(
    'The system disk, which the installer overwrites. Names such as `/dev/sda` can move to another disk. `/dev/disk/by-id/…` and `/dev/disk/by-serial/` with the serial number never change.',
  ),
  contents: z
    .enum(['keep', 'erase'], {
      error: ({ input }) =>
        say(`\`${String(input)}\` isn't a valid value for \`contents\``, 'write `keep` or `erase`'),
    })
    .optional()
    .describe(
      "What the installer does if the system disk contains anything except this machine's own installation: `keep` it and stop (the default), or `erase` it.",
    ),
  data: z
    .array(dataDisk)
    .default([])
    .describe(
      'Data disks for Ceph, which the installer never changes. With `system`, Ceph gets a partition of the system disk.',
    ),
  console: z
    .enum(CONSOLES, {
      error: ({ input }) =>
        say(`there is no console \`${String(input)}\``, `write one of ${CONSOLES.join(', ')}`),
    })
    .optional()
    .describe(
      'Where the machine shows its messages and its emergency shell: the `screen` (the default, except in the lab), or a serial port at 115200 baud. A change takes effect with the next installation or `kfs upgrade --os`.',
    ),
  power: z
    .enum(['manual', 'lab'], {
      error: ({ input }) =>
        say(
          `there is no power driver \`${String(input)}\``,
          'write `manual` (you press the power button) or `lab`',
        ),
    })
    .default('manual')
    .describe('Who switches the machine on and off: you (`manual`) or the lab (`lab`).'),
});

const versions = z
  .strictObject(
    Object.fromEntries(
      COMPONENTS.map(component => [component, version.default(VERSIONS[component])]),
    ) as Record<Component, z.ZodDefault<typeof version>>,
  )
  .prefault({})
  .describe(
    'Versions of the software, by component. For each component that you leave out, the cluster uses the version that the book was tested with.',
  );

const ssh = z
  .strictObject({
    user: user
      .default('core')
      .describe('The login user that the installation creates. Steps use sudo if they need it.'),
    key: file
      .optional()
      .describe('Your own private key, if you want to use one. Default: the book creates a key.'),
    config: file
      .optional()
      .describe('An ssh_config that ssh reads first, for machines that need special settings.'),
  })
  .prefault({})
  .describe('How the workstation logs in.');

const port = z.int().min(1).max(65535).default(8080);
const mirror = z
  .strictObject({ port: port.describe('The port at which the workstation serves the mirror.') })
  .prefault({})
  .describe('The directory with software that your workstation serves to the machines.');

/** Private ranges that home routers do not use. */
export const RANGE_DEFAULTS = { pods: '10.244.0.0/16', services: '10.96.0.0/16' };

const format = z
  .int(say("this isn't the number of a format", `write \`format: ${PLAN_FORMAT}\``))
  .min(1)
  .max(PLAN_FORMAT)
  .optional()
  .describe(
    `The format of this file, which kfs writes. Today's is ${PLAN_FORMAT}. A plan without the field has format 1, and still works.`,
  );

const optional: object = Object.fromEntries(
  FEATURES.flatMap(({ field, schema }) => (schema ? [[field, schema]] : [])),
);

const written = z
  .strictObject({
    format,
    name: label.describe(
      "The cluster's name, a DNS label. It becomes part of certificates and of etcd's data.",
    ),
    domain: domainName
      .default('kfs.home.arpa')
      .describe(
        'The DNS domain of the machines and the API, on your own network. (Services inside the cluster use `cluster.local`.)',
      ),
    network,
    pods: range
      .default(RANGE_DEFAULTS.pods)
      .describe(
        'Addresses for pods. Each machine takes a /24 from this range, which must be unused on your network.',
      ),
    services: range
      .default(RANGE_DEFAULTS.services)
      .describe('Addresses for Services. This range must be unused on your network.'),
    api,
    mirror,
    versions,
    ssh,
    ...(optional as Pick<FeatureSchemas, keyof FeatureSchemas>),
    machines: z
      .array(machine)
      .min(1, say('the plan has no machine', 'describe at least one (`kfs plan init` asks for the details)'))
      .describe('The machines, in order. The first one starts the cluster alone, so it has all roles.'),
  })
  .describe('A cluster for the book Kubernetes From Scratch.');

/** What a person writes. */
export type WrittenPlan = Omit<z.input<typeof written>, Safeguard> & {
  [Name in Safeguard]?: z.input<typeof written>[Name] | typeof NONE;
};

/** Defaults that depend on other fields. */
export function complete({ format: _format, ...plan }: z.output<typeof written>) {
  const { network: net, api: front } = plan;
  return {
    ...plan,
    network: { ...net, dns: net.dns ?? [net.router], time: net.time ?? [net.router] },
    api: { ...front, name: front.name ?? `api.${plan.domain}` },
  };
}

export const planSchema = written.transform(complete);

type Same<A, B> = [A] extends [B] ? ([B] extends [A] ? true : never) : never;
/** Does not compile when the schema and `Plan` part ways. */
export const schemaIsPlan: Same<
  z.output<typeof planSchema>,
  Plan & { versions: Record<Component, string> }
> = true;

export interface JsonSchema {
  description?: string;
  type?: string;
  enum?: unknown[];
  default?: unknown;
  properties?: Record<string, JsonSchema>;
  required?: string[];
  items?: JsonSchema;
  [keyword: string]: unknown;
}

/** JSON Schema (draft 2020-12) of the file as written, for editors and for the form of the Plan page. */
export function planJsonSchema(): JsonSchema {
  const schema = z.toJSONSchema(planSchema, { io: 'input' }) as JsonSchema;
  for (const name of SAFEGUARDS) {
    // The keywords for an object's fields don't apply to a text.
    const { type, ...fields } = schema.properties![name]!;
    schema.properties![name] = { ...fields, anyOf: [{ type }, { const: NONE }] };
  }
  return { title: 'cluster.yaml', ...schema };
}

/** The part of the schema that describes a field; undefined where there is no such field. */
export function fieldSchema(path: (string | number)[]): JsonSchema | undefined {
  return path.reduce<JsonSchema | undefined>(
    (schema, step) => (typeof step === 'number' ? schema?.items : schema?.properties?.[step]),
    JSON_SCHEMA,
  );
}
const JSON_SCHEMA = planJsonSchema();
