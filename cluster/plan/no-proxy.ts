/** Keeps the workstation's HTTP proxy out of connections to the workstation itself and to the cluster. */
import { shellQuote } from '../../base/shell-word.ts';
import { ROLES } from './plan.ts';

type Variables = Record<string, string>;

const PROXIES = ['http_proxy', 'https_proxy', 'all_proxy'].flatMap(name => [name, name.toUpperCase()]);

/** curl prefers the lowercase name, and Go the uppercase one. Each falls back to the other. */
const SPELLINGS = [
  ['no_proxy', 'NO_PROXY'],
  ['NO_PROXY', 'no_proxy'],
] as const;

/** Addresses are listed besides their range, because wget and curl before 7.86 don't understand ranges. */
const DIRECT = [
  'KFS_DOMAIN',
  'KFS_MACHINES',
  'KFS_SUBNET',
  'KFS_POD_RANGE',
  'KFS_SERVICE_RANGE',
  'KFS_WORKSTATION',
  'KFS_API_ADDRESS',
  ...ROLES.map(role => `KFS_${role.toUpperCase()}_ADDRESSES`),
];

function directHosts(step: Variables): string {
  const planned = DIRECT.flatMap(name => step[name]?.split(' ') ?? []).filter(Boolean);
  return [...new Set(['localhost', '127.0.0.1', '::1', ...planned])].join(',');
}

/** What a step on the workstation needs in addition to its variables. Without a proxy, that's nothing. */
export function noProxyFor(step: Variables, inherited: NodeJS.ProcessEnv): Variables {
  if (!PROXIES.some(name => inherited[name])) return {};
  const hosts = directHosts(step);
  return Object.fromEntries(
    SPELLINGS.map(([name, other]) => {
      const own = inherited[name] || inherited[other] || hosts;
      // A star means all hosts only if it stands alone.
      return [name, own === '*' || own.includes(hosts) ? own : `${own},${hosts}`];
    }),
  );
}

/** The same for a file that is loaded later, by a shell with proxy settings of its own. */
export function renderNoProxy(step: Variables): string {
  const lines = SPELLINGS.map(
    ([name, other]) =>
      `  case \${${name}:=\${${other}:-$kfs_direct}} in '*' | *"$kfs_direct"*) ;; *) ${name}=$${name},$kfs_direct ;; esac\n`,
  );
  return `if [ -n "${PROXIES.map(name => `\${${name}-}`).join('')}" ]; then
  kfs_direct=${shellQuote(directHosts(step))}
${lines.join('')}  export no_proxy NO_PROXY
fi
`;
}
