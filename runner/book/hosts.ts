/** The values with which a runbook's `book.yaml` describes its hosts. */
import { z } from 'zod';

export const hostName = z
  .string()
  .regex(
    /^(?!workstation$|.*\.\.)[A-Za-z0-9][\w.-]{0,199}$/,
    'a name that ssh knows, other than workstation (a user or a port belongs in ~/.ssh/config)',
  );

export const role = z
  .string()
  .regex(
    /^(?!(workstation|all|first|new)$)[a-z][a-z0-9]*(-[a-z0-9]+)*$/,
    'lowercase words joined by hyphens, other than workstation, all, first, and new',
  );

const variableName = z
  .string()
  .regex(/^KFS_[A-Z][A-Z0-9_]*$/, 'a name in uppercase that begins with KFS_')
  .regex(
    /^(?!KFS_(MACHINE|ROLES|FIRST|BOOK|(.*_)?MACHINES)$)/,
    'another name, because the runner sets this one',
  );

export const variables = z
  .record(variableName, z.union([z.string(), z.number(), z.boolean()], 'text or a number'))
  .optional();

/** Undefined for a book that names no hosts. */
export const rolesOf = ({ hosts }: { hosts?: { roles: string[] }[] | undefined }): string[] | undefined =>
  hosts && [...new Set(hosts.flatMap(({ roles }) => roles))];
