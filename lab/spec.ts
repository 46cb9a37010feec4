/**
 * What a lab is: a network with a router, and machines on it. The part of the plan that the lab reads (by a small
 * reader of its own: the lab knows nothing of books) and what is the lab's own affair, kept in `lab.json`.
 */
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import { KfsError } from '../base/errors.ts';
import { type Model, modelDisk, modelOf } from './models.ts';
import { quirksSchema } from './quirks.ts';

export const machineSchema = z.object({
  name: z.string(),
  mac: z.string(),
  address: z.string(),
  /** System disk as the machine sees it. */
  disk: z.string(),
  /** Data disks as the machine sees them. */
  data: z.array(z.string()),
  /** Ceph gets a part of the system disk. */
  osd: z.boolean().optional(),
});
export type LabMachine = z.infer<typeof machineSchema>;

export const networkSchema = z.object({
  domain: z.string(),
  /** CIDR. */
  subnet: z.string(),
  router: z.string(),
  workstation: z.string(),
  /** Port of the mirror at the workstation's address. */
  mirrorPort: z.number(),
  /** Names besides the machines' own: name to address. */
  hosts: z.record(z.string(), z.string()),
  /** The machines assign the network's addresses, so that the router doesn't. */
  withoutLeases: z.boolean().optional(),
});
export type LabNetwork = z.infer<typeof networkSchema>;

export interface LabPlan {
  network: LabNetwork;
  machines: LabMachine[];
  /** The ranges of pods and Services, which the router doesn't forward. Older versions didn't note them. */
  clusterRanges?: string[];
}

export const BACKENDS = ['uml', 'qemu'] as const;
export type Backend = (typeof BACKENDS)[number];

/** `secure-boot`: UEFI that starts only what Microsoft has signed, as a new PC does. */
export const FIRMWARES = ['bios', 'uefi', 'secure-boot'] as const;
export type Firmware = (typeof FIRMWARES)[number];

/** What the lab decides and the plan does not say. */
export const settingsSchema = z.object({
  backend: z.enum(BACKENDS),
  firmware: z.enum(FIRMWARES),
  /** Memory of each machine, in MiB. */
  memory: z.number(),
  /** Size of system and data disks, in GiB; the files are sparse. */
  disk: z.number(),
  data: z.number(),
  /** Folder with `boot.json`: what a machine with an empty disk boots. */
  image: z.string().optional(),
  /** Folder that is served at the workstation's address: the mirror. */
  mirror: z.string().optional(),
  ...quirksSchema.shape,
});
export type LabSettings = z.infer<typeof settingsSchema>;

export const DEFAULTS: LabSettings = { backend: 'uml', firmware: 'bios', memory: 2560, disk: 32, data: 10 };

/** What is given, else what was, else the default. An `image` that is given as undefined is forgotten. */
export function settled(before: LabSettings | undefined, given: Partial<LabSettings>): LabSettings {
  const image = given.image ? { image: resolve(given.image) } : {};
  return { ...DEFAULTS, ...before, ...given, ...image };
}

/** Device names differ between the backends; everything else of the image is the same. */
export const deviceName = (backend: Backend, index: number): string =>
  `/dev/${backend === 'uml' ? 'ubd' : 'vd'}${String.fromCharCode(97 + index)}`;

/** By which a disk of a QEMU machine can be told from the others; there is room for 20 characters. */
export const serialOf = (machine: string, index: number): string => `DISK${index}-${machine.slice(0, 14)}`;

/** Names of a disk in a machine: the usual one first. */
const diskNames = (machine: string, backend: Backend, index: number): string[] => {
  const serial = serialOf(machine, index);
  const stay = [`/dev/disk/by-serial/${serial}`, `/dev/disk/by-id/virtio-${serial}`];
  return [deviceName(backend, index), ...(backend === 'qemu' ? stay : [])];
};

/** A PC can join fast machines: the name of its system disk tells it from them. */
export const backendOf = ({ name, disk }: LabMachine, usual: Backend): Backend =>
  modelOf({ name, disk }) || diskNames(name, 'qemu', 0).includes(disk) ? 'qemu' : usual;

export const firmwareOf = (machine: LabMachine, usual: Firmware): Firmware =>
  modelOf(machine)?.firmware ?? usual;

export const pcsAmong = (machines: LabMachine[], usual: Backend): LabMachine[] =>
  machines.filter(machine => backendOf(machine, usual) === 'qemu');

/** Reads a `cluster.yaml`. Only what the lab needs is looked at; `kfs plan` is the judge of the rest. */
export async function readPlan(file: string): Promise<LabPlan> {
  const text = await readFile(file, 'utf8');
  let plan: Raw;
  try {
    plan = parse(text, { merge: true }) as Raw;
  } catch (error) {
    throw new KfsError('plan-invalid', `${file} isn't valid YAML: ${(error as Error).message}`, {
      next: 'see the line with the problem: kfs plan check',
      cause: error,
    });
  }
  if (!plan?.network?.subnet || !Array.isArray(plan.machines)) {
    throw new KfsError('plan-invalid', `${file} contains no network or no machines`, {
      next: 'kfs plan init',
    });
  }
  const { data, error } = rawSchema.safeParse(plan);
  if (data) return fromRaw(data);
  throw new KfsError('plan-invalid', `${file} has no usable value for ${error.issues[0]!.path.join('.')}`, {
    next: 'see the line with the problem: kfs plan check',
  });
}

/** YAML reads a name or a MAC address that has only digits as a number. */
const word = z.union([z.string(), z.number().transform(String)]);
const maybe = word.nullish().transform(value => value ?? undefined);

const rawSchema = z.object({
  domain: maybe,
  pods: maybe,
  services: maybe,
  network: z.object({ subnet: word, router: maybe, workstation: maybe, devices: maybe }),
  api: z.object({ name: maybe, address: maybe }).nullish(),
  mirror: z.object({ port: z.coerce.number().nullish() }).nullish(),
  machines: z.array(
    z.object({ name: word, mac: word, address: word, disk: maybe, data: z.array(word).nullish() }),
  ),
});
type Raw = z.infer<typeof rawSchema>;

function fromRaw(plan: Raw): LabPlan {
  const domain = plan.domain ?? 'kfs.home.arpa';
  const { subnet, router = '', workstation = '' } = plan.network;
  const api = plan.api?.address ? { [plan.api.name ?? `api.${domain}`]: plan.api.address } : {};
  return {
    network: {
      ...{ domain, subnet, router, workstation, mirrorPort: plan.mirror?.port ?? 8080, hosts: api },
      ...(plan.network?.devices && { withoutLeases: true }),
    },
    machines: plan.machines.map(machine => ({
      name: machine.name,
      mac: normalMac(machine.mac),
      address: machine.address,
      disk: machine.disk ?? '',
      data: (machine.data ?? []).filter(disk => disk !== 'system'),
      ...(machine.data?.includes('system') && { osd: true }),
    })),
    clusterRanges: [plan.pods ?? '10.244.0.0/16', plan.services ?? '10.96.0.0/16'].filter(isRange),
  };
}

/** Nothing else may get into the firewall's rules. No step runs with a plan whose range is invalid. */
const isRange = (text: string): boolean => z.cidrv4().safeParse(text).success;

/** `52-54-00-AB-CD-EF` and the other forms that a plan may have, as the router writes them. */
const normalMac = (text: string): string =>
  text
    .replace(/[:.-]/g, '')
    .toLowerCase()
    .replace(/..(?=.)/g, '$&:');

/** Throws when the lab cannot make these machines: doubles, or disks that the backend names differently. */
export function checkPlan(plan: LabPlan, backend: Backend): void {
  if (plan.machines.length === 0) throw unfit('the plan has no machines', 'kfs plan init');
  refuseDoubles(plan);
  for (const [index, machine] of plan.machines.entries())
    refuseForeignDisks(machine, index === 0 ? backend : backendOf(machine, backend));
}

const unfit = (message: string, next: string): KfsError => new KfsError('lab-failed', message, { next });

/** The router gives a lease by MAC, and one address to one machine. */
function refuseDoubles({ network, machines }: LabPlan): void {
  for (const field of ['name', 'mac', 'address'] as const) {
    const owners = new Map<string, string>();
    if (field === 'address')
      owners.set(network.router, 'the router').set(network.workstation, 'the workstation');
    for (const machine of machines) {
      const other = owners.get(machine[field]);
      if (other) {
        const message = `${machine.name} and ${other} both have the ${field} ${machine[field]}`;
        throw unfit(
          `${message}, so their leases would conflict`,
          'give each of them its own value in the plan',
        );
      }
      owners.set(machine[field], machine.name);
    }
  }
}

function refuseForeignDisks(machine: LabMachine, backend: Backend): void {
  const model = modelOf(machine);
  [machine.disk, ...machine.data].forEach((disk, index) => {
    const [real, ...others] = model
      ? [modelDisk(model, machine.name, index)]
      : diskNames(machine.name, backend, index);
    if (disk === real || others.includes(disk)) return;
    const fitting = BACKENDS.find(other => diskNames(machine.name, other, index).includes(disk));
    const write = `write ${real} in the plan`;
    throw unfit(
      `the plan's name for a disk of ${machine.name} is ${disk || 'missing'}, but with the ${backend} backend the name is ${real}`,
      fitting
        ? `use the backend with these names (\`kfs lab up --backend ${fitting}\`), or ${write}, which makes finished steps stale`
        : write,
    );
  });
}

/** A plan for a lab of `count` machines: the text of a `cluster.yaml`. `sshConfig` is relative to the plan. */
export function proposePlan(
  count: number,
  backend: Backend,
  sshConfig: string,
  models: Model[] = [],
): string {
  const machines = Array.from({ length: count }, (_, index) =>
    proposeMachine(index, count, backend, models[index]),
  ).join('');
  return `# The plan for the lab's machines, written by \`kfs lab up\`. You can change it and check it with \`kfs plan check\`.
format: 2
name: lab
domain: kfs.home.arpa
network:
  subnet: 10.77.0.0/24
  router: 10.77.0.1
  workstation: 10.77.0.2
api:
  address: 10.77.0.10
ssh:
  config: ${sshConfig}
machines:
${machines}`;
}

/** An odd number of machines are etcd members, at most three; all do everything else. */
function proposeMachine(index: number, count: number, backend: Backend, model?: Model): string {
  const members = count >= 3 ? 3 : 1;
  const roles = [...(index < members ? ['etcd', 'control'] : []), 'storage', 'node'];
  const octet = 11 + index;
  const disk = (nth: number) => (model ? modelDisk(model, `n${index + 1}`, nth) : deviceName(backend, nth));
  return `  - name: n${index + 1}
    mac: 52:54:00:77:00:${octet}
    address: 10.77.0.${octet}
    roles: [${roles.join(', ')}]
    disk: ${disk(0)}
    data: [${model?.hadWindows ? 'system' : disk(1)}]
${model && !model.hasSerialPort ? '    console: screen\n' : ''}    power: lab
`;
}
