/** Where backups go: the plan's field `backup`. */

import { z } from 'zod';
import { link, log, patient } from '../observe/health/alert-kind.ts';
import { type Feature, multicastName, variable } from '../plan/feature.ts';
import { hour, oddCharacter, say } from '../plan/fields.ts';
import type { Plan } from '../plan/plan.ts';
import type { Finding, Rule } from '../plan/rule.ts';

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

const BACKUP_HOUR = 3;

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
const backupRule: Rule = ({ backup, machines }) => {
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
const backupDiskRule: Rule = ({ backup, machines }) => {
  const [, name, disk] = backup?.target?.match(/^disk:([^:]+):(.*?)(?:-part\d+)?$/) ?? [];
  const machine = machines?.find(one => one?.name === name);
  if (!disk || ![machine?.disk, ...(machine?.data ?? [])].includes(disk)) return [];
  const what = `the disk for backups is also ${machine?.disk === disk ? 'the system disk' : 'a data disk'} of ${name}, which the book erases`;
  return [{ path: ['backup', 'target'], what, next: 'give the backups a disk of their own' }];
};

function portAsDirectory({ backup }: Plan): Finding[] {
  const [, login, port, folder = '/DIRECTORY'] = backup?.target.match(/^sftp:([^/:]+):(\d+)(\/.*)?$/) ?? [];
  if (!port) return [];
  const what = `restic takes ${port} for a directory, and logs in at port 22`;
  return [
    { path: ['backup', 'target'], what, next: `for a port, write \`sftp://${login}:${port}/${folder}\`` },
  ];
}

export const BACKUPS_PAGE = link('Nightly backups', 'living-with-it/backups-nightly');

declare module '../plan/plan.ts' {
  interface FeatureSchemas {
    backup: typeof backup;
  }
}

export const backupFeature: Feature = {
  field: 'backup',
  schema: backup,
  advice: {
    cluster: 'a cluster with backups',
    next: 'add `backup.target` to the plan, or run `kfs lab backups`',
    lines: 'backup:\n  target: rest:https://attic.example.org:8000/home\n',
  },
  need: () => ({ oneNode: 100 }),
  rules: [backupRule, backupDiskRule],
  warnings: [portAsDirectory, plan => multicastName(plan.backup?.target, 'backup', 'target')],
  variables: [
    variable(
      'KFS_BACKUP_TARGET',
      'where backups go; empty without backups',
      plan => plan.backup?.target ?? '',
    ),
    variable('KFS_BACKUP_HOUR', 'the hour at which the nightly backup is due, in UTC', plan =>
      String(plan.backup?.hour ?? BACKUP_HOUR),
    ),
    variable('KFS_BACKUP_DELETABLE', '`true` if a REST server for backups may allow deletion', plan =>
      String(plan.backup?.deletable ?? false),
    ),
  ],
  alerts: {
    backup: patient('The last backup has failed, or is old or damaged.', log('kfs-backup'), BACKUPS_PAGE),
    unsaved: patient("A PVC isn't in the backup.", 'kfs backup claims', BACKUPS_PAGE),
  },
};
