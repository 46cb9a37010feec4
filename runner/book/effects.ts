/** What a step leaves on a machine, read from its text: it follows variables, loops, functions, pipes, and ssh. */
import { posix } from 'node:path';
import { type Call, type Effect, effectsOfCall, type Input, outputOfCall } from './effects-of-programs.ts';
import { expandDocument, expandValue, expandWord, type Scope, UNKNOWN } from './shell/expand.ts';
import { parseShell } from './shell/parse.ts';
import { programOf, SHELLS, sshOperands } from './shell/program.ts';
import { type Command, type Script, substitutionsOf, type Word } from './shell/tree.ts';

export type PlacedEffect = Effect & {
  /** A machine's name, or `UNKNOWN`. */
  host: string;
  /** It isn't inside a condition, so every successful run has it. */
  always: boolean;
};

interface Context extends Scope {
  text: string;
  host: string;
  always: boolean;
  input?: Input | undefined;
  /** Changed by `cd` and `curl`. */
  shell: Call['shell'];
  functions: Map<string, { body: Script; text: string }>;
  effects: PlacedEffect[];
}

/** Effects on the workstation are left out. `host` is where the text runs. */
export function effectsOf(text: string, host: string, variables: Record<string, string>): PlacedEffect[] {
  const effects: PlacedEffect[] = [];
  inNewShell(text, { host, variables, always: true, effects });
  return effects.filter(effect => effect.host !== 'workstation');
}

function inNewShell(
  text: string,
  outer: Pick<Context, 'host' | 'variables' | 'always' | 'effects' | 'input'>,
) {
  const variables = Object.fromEntries(
    Object.entries(outer.variables).filter(([name]) => /^KFS_/.test(name)),
  );
  const shell = {
    directory: (outer.host === 'workstation' && variables.KFS_HOME) || '/home',
    downloads: new Map<string, string>(),
  };
  const script = parseShell(text);
  // A final `a && b` gives the shell its status, so both have succeeded if the shell has.
  const last = script.pipelines.slice(script.pipelines.findLastIndex(({ after }) => !after) + 1);
  if (last.every(({ after }) => after === '&&')) for (const pipeline of last) delete pipeline.after;
  visitScript(script, { ...outer, text, variables, args: [], shell, functions: new Map() });
}

function visitScript(script: Script, context: Context): void {
  let isReached = context.always;
  for (const [index, { commands, after }] of script.pipelines.entries()) {
    // In a list with && or ||, a command may be skipped, or may fail without ending the script.
    const conditional = after ?? script.pipelines[index + 1]?.after;
    let { input } = context;
    for (const command of commands)
      input = visit(command, { ...context, input, always: isReached && !conditional });
    isReached &&= !commands.some(mayLeave);
  }
}

/** Whether it may end its script or function early, and without a failure. */
function mayLeave({ words, body, kind }: Command): boolean {
  if (!body) return /^(exit|return)( 0)?$/.test(words.map(({ value }) => value).join(' '));
  return (
    kind !== 'subshell' &&
    kind !== 'function' &&
    body.pipelines.some(({ commands }) => commands.some(mayLeave))
  );
}

/** Returns what the command prints, if that's known. */
function visit(command: Command, outer: Context): Input | undefined {
  const context = { ...outer, input: inputOf(command, outer) };
  for (const script of substitutionsOf(command)) visitScript(script, outer);
  for (const { name, value } of command.assignments)
    context.variables[name] = expandValue(value.raw, context);
  const written = command.redirects
    .filter(({ operator }) => /^&?>[>|]?$/.test(operator))
    .map(({ target }) => expandValue(target.raw, context));
  if (written.length > 0) run(['tee', ...written], { ...context, input: undefined });
  if (command.body) return void visitBody(command, command.body, context);
  return run(
    command.words.flatMap(word => expandWord(word.raw, context)),
    context,
  );
}

function inputOf({ redirects }: Command, context: Context): Input | undefined {
  const redirect = redirects.findLast(({ fd }) => fd === 0);
  if (!redirect) return context.input;
  const { operator, target, hereDocument } = redirect;
  const value = hereDocument
    ? hereDocument.quoted
      ? hereDocument.body
      : expandDocument(hereDocument.body, context)
    : expandValue(target.raw, context);
  if (value.includes(UNKNOWN) || operator === '<<-') return undefined;
  if (operator === '<')
    return context.host === 'workstation'
      ? { file: posix.resolve(context.shell.directory, value) }
      : undefined;
  return { text: operator === '<<<' ? `${value}\n` : value };
}

function visitBody({ kind, words }: Command, body: Script, context: Context): void {
  const [name, ...values] = words;
  if (name && kind === 'for')
    for (const value of values.flatMap(word => expandWord(word.raw, context))) {
      context.variables[name.value] = value;
      visitScript(body, { ...context, always: context.always && !/\b(break|continue)\b/.test(context.text) });
    }
  else if (name && kind === 'function') context.functions.set(name.value, { body, text: context.text });
  else visitScript(body, { ...context, always: context.always && kind !== 'conditional' });
}

const asWord = (value: string): Word => ({ at: 0, raw: value, value, substitutions: [], literals: [] });

function run(words: string[], context: Context): Input | undefined {
  const called = context.functions.get(words[0] ?? '');
  if (called) {
    const functions = new Map([...context.functions].filter(([name]) => name !== words[0]));
    return void visitScript(called.body, { ...context, text: called.text, functions, args: words.slice(1) });
  }
  const program = programOf({ at: 0, assignments: [], redirects: [], words: words.map(asWord) });
  if (!program) return undefined;
  const { name } = program;
  const args = program.args.map(({ value }) => value);
  if (name === 'ssh') {
    const [host = UNKNOWN, ...remote] = sshOperands(program.args).map(({ value }) => value);
    return void inNewShell(remote.join(' '), { ...context, host: host.includes(UNKNOWN) ? UNKNOWN : host });
  }
  const { host, always, input, shell } = context;
  if (SHELLS.includes(name)) {
    const at = args.findIndex(arg => /^-[a-z]*c$/.test(arg));
    if (at >= 0) inNewShell(args[at + 1] ?? '', context);
    else if (input && 'text' in input) inNewShell(input.text, { ...context, input: undefined });
    return undefined;
  }
  const call = { name, args, words, input, shell };
  context.effects.push(...effectsOfCall(call).map(effect => ({ ...effect, host, always })));
  return host === 'workstation' ? outputOfCall(call) : undefined;
}
