/** Where backups go: the plan's field `backup`, and its rule. */
import { z } from 'zod';
import { hour, oddCharacter, say } from './fields.ts';
import type { Rule } from './rule.ts';

/** Steps write the target into a file for the shell, so no other characters are safe. */
const FORMS = [
  /^rest:https?:\/\/[\w.-]+(:\d+)?(\/[\w./-]*)?$/,
  /^sftp:\w[\w.-]*@\w[\w.-]*:[\w./-]+$/,
  /^sftp:\/\/\w[\w.-]*@\w[\w.-]*(:\d+)?\/[\w./-]+$/,
  /^disk:[a-z0-9-]+:\/dev\/disk\/by-[\w/+.:=@-]+$/,
];

const target = z
  .string()
  .refine(text => !/^(rest:.*@|sftp:(\/\/)?[^@/]*:[^@/]*@)/.test(text), {
    error: say(
      "the target contains a login, and the plan isn't secret",
      'leave it out; the chapter Backups has a file for it',
    ),
    abort: true,
  })
  .refine(text => FORMS.some(form => form.test(text)), {
    error: ({ input }) =>
      say(
        `\`${String(input)}\` isn't a target for backups`,
        oddCharacter(String(input)) ??
          'write `rest:https://HOST:PORT/NAME`, `sftp:USER@HOST:/DIRECTORY`, `sftp://USER@HOST:PORT//DIRECTORY`, or `disk:MACHINE:/dev/disk/by-label/NAME`, without spaces or quotes',
      ),
  });

export const BACKUP_HOUR = 3;

export const backup = z
  .strictObject({
    target: target.describe(
      "Where backups go: restic's REST server (`rest:https://HOST:PORT/NAME`), a directory over SFTP (`sftp:USER@HOST:/DIRECTORY`, or with a port `sftp://USER@HOST:PORT//DIRECTORY`), or a file system on a disk (`disk:MACHINE:/dev/disk/by-label/NAME`).",
    ),
    hour: hour.default(BACKUP_HOUR).describe('The hour at which the nightly backup is due, in UTC.'),
    deletable: z
      .boolean()
      .optional()
      .describe(
        "Accepts a REST server that isn't append-only, although an intruder in the cluster could delete the backups there. The cluster then deletes old ones itself.",
      ),
  })
  .optional()
  .describe('Nightly backups. To do without them, write `backup: none`.');

/** Only a machine with both roles has all the keys that a backup needs. */
export const backupRule: Rule = ({ backup, machines }) => {
  const [kind, name] = backup?.target?.split(':') ?? [];
  if (kind !== 'disk' || !machines?.every(machine => machine?.name && machine.roles)) return [];
  const able = machines
    .filter(machine => machine?.roles?.includes('etcd') && machine.roles.includes('control'))
    .map(machine => machine?.name);
  if (able.length === 0 || able.includes(name)) return [];
  return [
    {
      path: ['backup', 'target'],
      what: `the disk for backups is on ${name}, which isn't a machine with the roles etcd and control`,
      next: `connect it to ${able.join(' or ')}, and write that name`,
    },
  ];
};

/** Only equal names can be compared here. */
export const backupDiskRule: Rule = ({ backup, machines }) => {
  const [, name, disk] = backup?.target?.match(/^disk:([^:]+):(.*?)(?:-part\d+)?$/) ?? [];
  const machine = machines?.find(one => one?.name === name);
  if (!disk || ![machine?.disk, ...(machine?.data ?? [])].includes(disk)) return [];
  const what = `the disk for backups is also ${machine?.disk === disk ? 'the system disk' : 'a data disk'} of ${name}, which the book erases`;
  return [{ path: ['backup', 'target'], what, next: 'give the backups a disk of their own' }];
};
