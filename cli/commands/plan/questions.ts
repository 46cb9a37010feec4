/** The questions of `kfs plan init`, in the order of the file that it writes. What a flag said is not asked. */
import { checkbox, confirm, input } from '@inquirer/prompts';
import { alerts } from '../../../cluster/features/alerts.ts';
import { backup } from '../../../cluster/features/backup.ts';
import {
  type Answers,
  defaultRoles,
  defaultRouter,
  freeAddress,
  ownAddress,
  ownSubnet,
} from '../../../cluster/plan/answers.ts';
import {
  address,
  dataDisk,
  disk,
  domainName,
  host,
  label,
  mac,
  range,
} from '../../../cluster/plan/fields.ts';
import { ROLES, SYSTEM_DISK } from '../../../cluster/plan/plan.ts';
import type { GivenMachine } from '../../../cluster/plan/report.ts';
import { NONE } from '../../../cluster/plan/safeguards.ts';
import { tellsTime } from '../../../cluster/plan/time-server.ts';

/** A field of the plan's schema; only what judges a text is used. */
interface Form {
  safeParse(value: unknown): { error?: { issues: { message: string }[] } };
}

export async function questions(given: Answers): Promise<Answers> {
  const answers = { ...given };
  answers.name ??= await text("The cluster's name", label, 'home');
  answers.domain ??= await text('The DNS domain of your machines', domainName, 'kfs.home.arpa');
  answers.subnet ??= await text(
    'The network that your router serves',
    range,
    ownSubnet() ?? '192.168.1.0/24',
  );
  answers.router ??= await text("The router's address", address, defaultRouter(answers.subnet));
  answers.time ??= await timeServers(answers.router);
  answers.workstation ??= await text(
    "This workstation's address in that network",
    address,
    ownAddress(answers.subnet),
  );
  answers.machine = given.machine?.length ? given.machine : [];
  for (const machine of answers.machine) await machineQuestions(machine, answers.machine.indexOf(machine));
  while (answers.machine.length === 0 || (!given.machine?.length && (await more(answers.machine.length)))) {
    answers.machine.push(await machineQuestions({}, answers.machine.length));
  }
  const taken = [answers.router, answers.workstation, ...answers.machine.flatMap(one => one.address ?? [])];
  answers.apiAddress ??= await text(
    "A free address for the API (its virtual IP), which your router doesn't assign to any device",
    address,
    freeAddress(answers.subnet, taken),
  );
  answers.backup ??= await text(
    `Where backups go: rest:https://HOST:PORT/NAME or sftp:USER@HOST:/DIRECTORY ${OR_NONE}`,
    orNone(backup.unwrap().shape.target),
  );
  const { server, email } = alerts.unwrap().shape;
  answers.alerts ??= await text(
    `Where alerts go: https://HOST/TOPIC for ntfy, or smtps://HOST:465 ${OR_NONE}`,
    orNone(server),
  );
  if (answers.alerts.startsWith('smtp')) answers.alertsEmail ??= await text('Your e-mail address', email);
  return answers;
}

const OR_NONE = '(`none` to do without, or empty to decide later)';

const orNone = (form: Form): Form => ({
  safeParse: value => (value === '' || value === NONE ? {} : form.safeParse(value)),
});

/** Many routers do not tell the time; the machines' certificates want it right. */
async function timeServers(router: string): Promise<string[]> {
  if (await tellsTime(router)) return [router];
  return [
    await text(`${router} isn't a time server (NTP). The address or name of one`, host, 'pool.ntp.org'),
  ];
}

const more = (count: number): Promise<boolean> =>
  confirm({
    message: count === 1 ? 'Add another machine? One is enough to begin' : 'Add another machine?',
    default: false,
  });

/** Fills what a machine lacks. */
async function machineQuestions(machine: GivenMachine, index: number): Promise<GivenMachine> {
  machine.name ??= await text(`Name of machine ${index + 1}`, label, `n${index + 1}`);
  const own = machine.name;
  machine.mac ??= await text(`${own}: MAC address of its network card`, mac);
  machine.address ??= await text(`${own}: the address that the router gives it`, address);
  machine.disk ??= await text(`${own}: system disk, for the installation`, disk, '/dev/sda');
  machine.data ??= words(
    await text(
      `${own}: data disks for Ceph, separated by spaces (\`system\` for a part of the system disk${index === 0 ? '' : ', or empty for none'})`,
      diskList,
      index === 0 ? SYSTEM_DISK : '',
    ),
  );
  const usual = defaultRoles(index, machine.data);
  machine.roles ??= await checkbox({
    message: `${own}: roles`,
    choices: ROLES.map(role => ({ value: role, checked: usual.includes(role) })),
    required: true,
  });
  return machine;
}

const words = (line: string): string[] => line.split(/\s+/).filter(Boolean);

const diskList: Form = {
  safeParse: value =>
    words(String(value))
      .map(word => dataDisk.safeParse(word))
      .find(result => result.error) ?? {},
};

function text(message: string, form: Form, usual?: string): Promise<string> {
  return input({
    message,
    default: usual || undefined,
    validate: value => form.safeParse(value.trim()).error?.issues[0]?.message ?? true,
  }).then(value => value.trim());
}
