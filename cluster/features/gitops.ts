/** The Git repository from which Flux deploys applications: the plan's field `gitops`. */

import { z } from 'zod';
import { link, patient } from '../observe/health/alert-kind.ts';
import { type Feature, type FeatureRule, multicastName, variable } from '../plan/feature.ts';
import { label, oddCharacter, say } from '../plan/fields.ts';
import type { Plan } from '../plan/plan.ts';
import type { Finding, Rule } from '../plan/rule.ts';

/** Steps write these values into shell text and YAML, so no other characters are safe. */
const REPOSITORY = /^ssh:\/\/\w[\w.-]*@(?<host>\w[\w.-]*)(?::(?<port>[1-9]\d{0,4}))?(?:\/[\w.~+-]+)+$/;
const BRANCH = /^(?!.*\.\.)\w[\w.-]*(\/\w[\w.-]*)*$/;
const HOST_KEY = /^(?<type>ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp\d{3}) (?<key>[A-Za-z0-9+/]+=*)$/;

/** The value isn't quoted unless it has the form for scp, because a URL may contain a password. */
function problemOfRepository(text: string): string {
  const [, login, path = ''] = /^([\w.-]+@[\w.-]+):(.+?)\/?$/.exec(text) ?? [];
  const meant = `ssh://${login}/${path.replace(/^~?\//, '')}`;
  if (login && REPOSITORY.test(meant)) {
    const whole = `on a plain ssh server, this form starts in the home directory, so write the whole path: \`ssh://${login}/home/…\``;
    const next = path.startsWith('/')
      ? `write \`${meant}\``
      : `for a forge, write \`${meant}\`. But ${whole}`;
    return say("Flux can't read this form of the URL", path.startsWith('~/') ? whole : next);
  }
  if (/^https?:/.test(text))
    return say('the deploy key works only with ssh', 'write `ssh://git@HOST/PATH`, without a password');
  return say(
    "that isn't the ssh URL of a repository",
    (/:[^/]*@/.test(text) ? undefined : oddCharacter(text.replaceAll('~', ''))) ??
      'write `ssh://USER@HOST/PATH` or `ssh://USER@HOST:PORT/PATH`, without spaces, and with a number as the port',
  );
}

/** A key begins with its own type, and consists of fields that each begin with their length. */
function isHostKey(text: string): boolean {
  const { type, key } = HOST_KEY.exec(text)?.groups ?? {};
  if (!type || !key) return false;
  const bytes = Buffer.from(key, 'base64');
  const fields: Buffer[] = [];
  let at = 0;
  while (at + 4 <= bytes.length) {
    const start = at + 4;
    at = start + bytes.readUInt32BE(at);
    fields.push(bytes.subarray(start, at));
  }
  return at === bytes.length && fields.length > 1 && fields[0]?.toString() === type;
}

/** People paste the line of `ssh-keyscan`, which begins with the host, or a `.pub` file, which ends with a comment. */
const bareKey = (text: string): string =>
  /(?:^|\s)((?:ssh|ecdsa)-\S+)\s+(AAAA\S*)/.exec(text)?.slice(1).join(' ') ?? text;

export const gitops = z
  .strictObject({
    repository: z
      .string()
      .refine(text => REPOSITORY.test(text), { error: ({ input }) => problemOfRepository(String(input)) })
      .describe('The repository, as `ssh://USER@HOST/PATH` or `ssh://USER@HOST:PORT/PATH`.'),
    hostKey: z
      .string()
      .overwrite(bareKey)
      .refine(isHostKey, {
        error: ({ input }) =>
          say(
            String(input).includes('SHA256:')
              ? "that is the key's fingerprint, and not the key"
              : "that isn't a whole public ssh key",
            'run `ssh-keyscan -t ed25519 -p PORT HOST` with the port of the repository, and paste its line from `ssh-ed25519` on',
          ),
      })
      .describe("The server's public host key, such as `ssh-ed25519 AAAA…`."),
    branch: z
      .string()
      .refine(text => BRANCH.test(text), {
        error: ({ input }) =>
          say(`\`${String(input)}\` can't be used as a branch here`, 'write a name such as `main`'),
      })
      .default('main')
      .describe('The branch to deploy.'),
    namespaces: z
      .array(label)
      .default([])
      .describe('The only namespaces in which Flux may change objects. `kfs app add` adds one.'),
  })
  .optional()
  .describe(
    'Deployment from Git with Flux. Without this field, the steps of its chapter have nothing to do.',
  );

/** The line for `known_hosts`, which names a port only if it isn't ssh's own. */
export function knownHost({ gitops }: Pick<Plan, 'gitops'>): string {
  if (!gitops) return '';
  const { host, port = '22' } = REPOSITORY.exec(gitops.repository)?.groups ?? {};
  return `${port === '22' ? host : `[${host}]:${port}`} ${gitops.hostKey}`;
}

/** Sorted, so that another order in the plan makes no step stale. */
const gitopsNamespaces = ({ gitops }: Plan): string[] => [...new Set(gitops?.namespaces)].sort();

const needsApplications: Rule = ({ gitops, applications }) => {
  if (!gitops || applications) return [];
  const next = 'add `applications`, as in the chapter Your applications';
  return [{ path: ['gitops'], what: 'GitOps builds on the chapter Your applications', next }];
};

const namespacesApart: FeatureRule = ({ gitops }, reservedBy) =>
  (gitops?.namespaces ?? []).flatMap((name, index) => {
    const owner = reservedBy(name, 'gitops');
    if (!owner) return [];
    const what = `the namespace ${name} belongs to ${owner}, so Flux may not change it`;
    return [{ path: ['gitops', 'namespaces', index], what, next: 'give the application its own namespace' }];
  });

function homeOfRepository({ gitops }: Plan): Finding[] {
  if (!gitops?.repository.includes('/~/')) return [];
  const what = "git takes `~` for the home directory, but Flux doesn't";
  return [
    { path: ['gitops', 'repository'], what, next: 'write the whole path, such as `/home/git/apps.git`' },
  ];
}

declare module '../plan/plan.ts' {
  interface FeatureSchemas {
    gitops: typeof gitops;
  }
}

export const gitopsFeature: Feature = {
  field: 'gitops',
  schema: gitops,
  advice: {
    cluster: 'a cluster that deploys from Git',
    next: 'add `gitops` to the plan, or run `kfs lab gitops`',
    lines: 'gitops:\n  repository: ssh://git@nas.example.org/srv/apps.git\n  hostKey: ssh-ed25519 AAAA…\n',
  },
  lessons: {
    'gitops.namespaces.feeds': {
      cluster: 'a cluster whose repository the lessons may commit to',
      next: 'add `feeds` to `gitops.namespaces`',
      lines: 'gitops:\n  namespaces: [feeds]\n',
    },
  },
  need: () => ({ oneNode: 200 }),
  rules: [needsApplications, namespacesApart],
  warnings: [homeOfRepository, plan => multicastName(plan.gitops?.repository, 'gitops', 'repository')],
  variables: [
    variable(
      'KFS_GITOPS_REPOSITORY',
      'the repository that Flux deploys; empty without GitOps',
      plan => plan.gitops?.repository ?? '',
    ),
    variable('KFS_GITOPS_BRANCH', 'its branch', plan => plan.gitops?.branch ?? ''),
    variable('KFS_GITOPS_KNOWN_HOST', "its server's line for `known_hosts`", knownHost),
    variable(
      'KFS_GITOPS_NAMESPACES',
      'the namespaces that Flux may change, a list',
      plan => gitopsNamespaces(plan).join(' '),
      'sites',
    ),
  ],
  namespaces: [{ names: /^flux-system$/, owner: 'the cluster', permits: [] }],
  alerts: {
    gitops: patient(
      "Flux can't fetch your repository, or can't deploy its newest commit.",
      'kubectl get gitrepositories,kustomizations,helmreleases --all-namespaces',
      link('Deploy with git push', 'living-with-it/gitops-changes'),
    ),
  },
};
