/** The keys of `book.yaml`, and the findings for a file that doesn't have this shape. */

import { z } from 'zod';
import { parseDuration } from '../../base/duration.ts';
import { namesNear } from '../../base/near.ts';
import { formatPath, placeOf, readSource, type Source, type YamlPath } from '../../base/yaml-source.ts';
import type { Finding } from './finding.ts';
import { hostName, role, variables } from './hosts.ts';
import type { Hooks } from './manifest.ts';
import { repositoryOf } from './repository.ts';

/** The message about an unknown key is the list of the known ones. */
const fields = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.strictObject(shape, {
    error: ({ code }) => (code === 'unrecognized_keys' ? Object.keys(shape).join(', ') : undefined),
  });

const text = z.string();
const names = z.array(text);
const page = { slug: text, title: text.default(''), ends: text.default(''), under: text.default('') };

const route = fields({
  name: text,
  title: text,
  about: text,
  lab: z.boolean().optional(),
  /** Parts, chapters, and pages, without drills, lessons, and unnamed later pages that have no work. Absent for the whole book. */
  has: names.optional(),
  /** Chapters and later pages that the route leaves out. */
  without: names.default([]),
  /** Pages whose lessons are on the route, too. */
  lessons: names.default([]),
  /** The route isn't finished until the plan has these fields, if only with `none`. */
  needs: names.optional(),
  /** The last step or chapter. */
  to: text.optional(),
  /** What follows the last step: a place on a page, and the command that shows the same in a terminal. */
  ending: fields({ title: text, page: text, anchor: text, command: text }).optional(),
  /** In place of the sum of the pages' times. */
  allow: text.refine(time => parseDuration(time) !== null, 'a duration, such as 20m').optional(),
});

const part = fields({
  slug: text,
  title: text.default(''),
  numbered: z.boolean().default(true),
  chapters: z.array(fields({ ...page, pages: z.array(fields(page)).default([]) })).default([]),
});

const host = fields({ name: hostName, roles: z.array(role).default([]), variables });

const hosts = z
  .array(z.preprocess(one => (typeof one === 'string' ? { name: one } : one), host))
  .superRefine((all, context) => {
    for (const [index, { name }] of all.entries())
      if (all.findIndex(other => other.name === name) < index)
        context.addIssue({
          code: 'custom',
          path: [index, 'name'],
          input: name,
          message: 'each host only once',
        });
  });

const bookSchema = fields({
  title: text.default(''),
  /** The site has the pages Cluster, Machine, Plan, and Certificates, with their recordings. */
  cluster: z.boolean().default(false),
  repository: text
    .refine(repositoryOf, 'a public address: https://HOST/OWNER/NAME, with #BRANCH unless that is main')
    .optional(),
  releases: text.optional(),
  /** Where the book is published, for the picture in shared links. */
  site: text.regex(/^https:\/\/[^\s@?#]+(?<!\.html?)$/, 'a public address: https://HOST/PATH').optional(),
  hooks: fields({
    ...{ config: text, remove: text, examples: text, rebuild: text },
    ...{ seal: text, rekey: text, volumes: text, reserves: text },
  } satisfies Record<keyof Hooks, unknown>)
    .partial()
    .optional(),
  /** With this key, the book is a runbook. */
  hosts: hosts.optional(),
  variables,
  procedures: z.record(text, names).optional(),
  routes: z.array(route).optional(),
  added: names.optional(),
  parts: z.array(part).default([]),
});

export type Settings = z.infer<typeof bookSchema>;

export const NO_SETTINGS: Settings = bookSchema.parse({});

/** With findings, the settings are empty. A top-level key without a value counts as absent. */
export function readSettings(
  yaml: string,
  file: string,
): { settings: Settings; source: Source; findings: Finding[] } {
  const source = readSource(yaml, file);
  const data = source.data ?? {};
  if (typeof data === 'object')
    for (const [key, value] of Object.entries(data)) if (value === null) Reflect.deleteProperty(data, key);
  const read = bookSchema.safeParse(data, { reportInput: true });
  const problems = [
    ...source.issues.map(({ place, what }) => ({ place, what, mend: 'correct the line' })),
    ...(read.error?.issues ?? []).flatMap(issue => problemsOf(issue, source)),
  ];
  const findings = problems.map(one => ({
    ...one,
    rule: 'outline',
    why: "kfs can't read the book's outline",
  }));
  return { settings: read.data ?? NO_SETTINGS, source, findings };
}

const KINDS: Record<string, string> = { string: 'text', array: 'a list', boolean: 'true or false' };

function problemsOf(issue: z.core.$ZodIssue, source: Source): Omit<Finding, 'rule' | 'why'>[] {
  const path = issue.path as YamlPath;
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map(key => ({
      place: placeOf(source, [...path, key], 'key'),
      what: `there is no key \`${formatPath([...path, key])}\``,
      mend: suggestion(key, issue.message.split(', ')) ?? `use one of ${issue.message}`,
    }));
  const { message } = issue.code === 'invalid_key' ? issue.issues[0]! : issue;
  const expected = issue.code === 'invalid_type' ? (KINDS[issue.expected] ?? 'keys with values') : message;
  const name = path.length > 0 ? `\`${formatPath(path)}\`` : 'the file';
  const what = `${name} ${issue.input === undefined ? 'is missing' : 'has the wrong form'}`;
  return [{ place: placeOf(source, path, 'key'), what, mend: `write ${expected}` }];
}

export const suggestion = (typed: string, known: string[]): string | undefined =>
  namesNear(typed, known).map(near => `did you mean \`${near}\`?`)[0];
