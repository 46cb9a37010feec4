/** What the programs that steps use do to a machine's files and units. */
import { posix } from 'node:path';
import { UNKNOWN } from './shell/expand.ts';

/** A file's contents: a text, a file of the workstation, or a download. */
export type Source = { text: string } | { file: string } | { url: string };
/** What `tar --create` packs. The name `.` is the whole directory. */
export type Archive = { members: { directory: string; name: string }[] };
export type Input = Source | Archive;

export type Effect =
  /** Without a source, the step computes the contents. */
  | { does: 'write'; path: string; source?: Source; mode?: string; owner?: string }
  | { does: 'link'; path: string; target: string }
  | { does: 'unpack'; path: string; archive?: Archive }
  /** These two also apply to everything below the path. */
  | { does: 'remove' | 'chmod'; path: string }
  | { does: 'enable' | 'start'; unit: string };

export interface Call {
  name: string;
  args: string[];
  /** The whole command, with `sudo` and the like. */
  words: string[];
  input: Input | undefined;
  shell: { directory: string; downloads: Map<string, string> };
}

export function effectsOfCall(call: Call): Effect[] {
  const transient =
    call.words.includes('systemd-run') && read(call.words, ['-u', '--unit']).value('-u', '--unit');
  if (transient) return [{ does: 'write', path: `/run/systemd/transient/${unitNamed(transient)}` }];
  const effects = Object.hasOwn(PROGRAMS, call.name) ? PROGRAMS[call.name]!(call) : [];
  return effects.map(effect =>
    'path' in effect ? { ...effect, path: absolute(effect.path, call) } : effect,
  );
}

export function outputOfCall(call: Call): Input | undefined {
  const { name, args } = call;
  if (name === 'cat' && args.length === 1 && args[0] !== '-') return { file: absolute(args[0]!, call) };
  if (name !== 'tar' || !args.includes('--create')) return undefined;
  const members: Archive['members'] = [];
  let { directory } = call.shell;
  for (const arg of args
    .join('\n')
    .replace(/^(-C|--directory)\n/gm, '--directory=')
    .split('\n'))
    if (arg.startsWith('--directory=')) directory = posix.resolve(directory, arg.slice(arg.indexOf('=') + 1));
    else if (!arg.startsWith('-')) members.push({ directory, name: arg });
  return { members };
}

const absolute = (path: string, { shell }: Call): string =>
  path.startsWith(UNKNOWN) ? path : posix.resolve(shell.directory, path);

const unitNamed = (name: string): string => (/\.[a-z]+$/.test(name) ? name : `${name}.service`);

/** `valued` are the options that take the next word. */
function read(args: string[], valued: string[] = []) {
  const options = new Map<string, string>();
  const operands: string[] = [];
  for (let at = 0; at < args.length; at++) {
    const [, name, value] = /^(-[^=]+)(?:=(.*))?$/s.exec(args[at]!) ?? [];
    if (name) options.set(name, value ?? (valued.includes(name) ? (args[++at] ?? '') : ''));
    else operands.push(args[at]!);
  }
  const value = (...names: string[]) =>
    names.map(name => options.get(name)).find(found => found !== undefined);
  return { operands, value, has: (...names: string[]) => value(...names) !== undefined };
}

const computed = (path: string): Effect => ({ does: 'write', path });

/** For `install`, `cp`, `mv`, and `ln`: each source with the path that it gets. */
function copies({ operands, value }: ReturnType<typeof read>): [from: string, to: string][] {
  const directory = value('-t', '--target-directory');
  const sources = directory ? operands : operands.slice(0, -1);
  const target = directory ?? operands.at(-1) ?? '';
  const isDirectory = directory !== undefined || sources.length > 1 || target.endsWith('/');
  return sources.map(from => [from, isDirectory ? posix.join(target, posix.basename(from)) : target]);
}

function install({ args, input, shell }: Call): Effect[] {
  const given = read(args, ['-m', '-o', '-g', '-t']);
  if (given.has('-d', '--directory')) return [];
  const mode = given.value('-m', '--mode') ?? '0755';
  const [user, group] = [given.value('-o', '--owner'), given.value('-g', '--group')];
  return copies(given).map(([from, path]) => {
    const url = shell.downloads.get(posix.basename(from));
    const source = from === '/dev/stdin' ? input : url && { url };
    return {
      does: 'write',
      path,
      ...(source && !('members' in source) && { source }),
      ...(/^0\d{3}$/.test(mode) && { mode }),
      ...(user && group && { owner: `${user}:${group}` }),
    };
  });
}

function curl({ args, shell }: Call): Effect[] {
  const { operands, value, has } = read(args, ['-o', '--output']);
  const urls = has('--remote-name-all') ? operands : operands.slice(-1);
  return urls.flatMap(url => {
    const path = has('-O', '--remote-name', '--remote-name-all')
      ? posix.basename(url)
      : value('-o', '--output');
    if (path && !url.includes(UNKNOWN)) shell.downloads.set(posix.basename(path), url);
    return path ? [computed(path)] : [];
  });
}

function systemctl({ args }: Call): Effect[] {
  const { operands, has } = read(args);
  const [verb = '', ...rest] = operands;
  const units = rest.map(unitNamed);
  const root = has('--runtime') ? '/run' : '/etc';
  if (verb === 'enable') return units.map(unit => ({ does: 'enable', unit }));
  if (/^(reload-or-)?(re)?start$/.test(verb)) return units.map(unit => ({ does: 'start', unit }));
  if (verb === 'mask')
    return units.map(unit => ({ does: 'link', path: `${root}/systemd/system/${unit}`, target: '/dev/null' }));
  if (verb !== 'set-property') return [];
  const names = rest.slice(1).map(setting => setting.split('=')[0]);
  return names.map(name => computed(`${root}/systemd/system.control/${units[0]}.d/50-${name}.conf`));
}

const chmod = ({ args }: Call): Effect[] =>
  read(args)
    .operands.slice(1)
    .map(path => ({ does: 'chmod', path }));

const PROGRAMS: Record<string, (call: Call) => Effect[]> = {
  install,
  curl,
  systemctl,
  chmod,
  chown: chmod,
  chgrp: chmod,
  cd: call => {
    call.shell.directory = absolute(call.args[0] ?? '', call);
    return [];
  },
  tee: ({ args }) => read(args).operands.map(computed),
  touch: ({ args }) => read(args).operands.map(computed),
  dd: ({ args }) => args.filter(arg => arg.startsWith('of=')).map(arg => computed(arg.slice(3))),
  sed: ({ args }) => (read(args).has('-i', '--in-place') ? args.slice(-1).map(computed) : []),
  cp: ({ args }) => copies(read(args, ['-t'])).map(([, to]) => computed(to)),
  mv: ({ args }) =>
    copies(read(args, ['-t'])).flatMap(([path, to]) => [{ does: 'remove', path }, computed(to)]),
  ln: ({ args }) => copies(read(args, ['-t'])).map(([target, path]) => ({ does: 'link', path, target })),
  rm: ({ args }) => read(args).operands.map(path => ({ does: 'remove', path })),
  tar: ({ args, input }) => {
    const { has, value } = read(args, ['-C', '--directory', '-f', '--file']);
    if (!has('--extract', '-x')) return [];
    const path = value('-C', '--directory') ?? '.';
    return [{ does: 'unpack', path, ...(input && 'members' in input && { archive: input }) }];
  },
};
