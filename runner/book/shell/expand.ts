/** Expands words as the shell would, as far as that's possible without running anything. */
import { type Command, parse, type WordPart } from 'unbash';

/** Stands for a part that only a run would tell, such as the output of a command. */
export const UNKNOWN = '\0';

export interface Scope {
  variables: Record<string, string>;
  /** The arguments of the function that is running. */
  args: string[];
}

/** The fields that a word becomes, from its text as written. */
export const expandWord = (raw: string, scope: Scope): string[] =>
  withBraces(raw).flatMap(word => fieldsOf(word, scope));

/** The right side of an assignment, which isn't split. */
export const expandValue = (raw: string, scope: Scope): string => fieldsOf(raw, scope, false).join(' ');

/** The body of an unquoted here-document. */
export function expandDocument(body: string, scope: Scope): string {
  const [document] = commandOf(`: <<${END}\n${body}${END}\n`)?.redirects ?? [];
  const parts = document?.type === 'HereDoc' && document.body.parts;
  if (!parts) return body.replace(/\\([$`\\])|\\\n/g, '$1');
  return parts.map(part => valuesOf(part, scope).join(' ')).join('');
}

const END = '\x01';

function commandOf(text: string): Command | undefined {
  const command = parse(text).commands[0]?.command;
  return command?.type === 'Command' ? command : undefined;
}

/** `{a,"b"}`, where no quote is open before it. */
const BRACES =
  /^((?:[^'"{$]|\$\{[^}]*\}|\$(?!\{)|'[^']*'|"[^"]*")*)\{((?:[^{}'"\s,]|"[^",]*")*(?:,(?:[^{}'"\s,]|"[^",]*")*)+)\}(.*)$/s;

function withBraces(raw: string): string[] {
  const [, before, choices, after] = (raw.includes('{') && BRACES.exec(raw)) || [];
  return choices?.split(',').flatMap(choice => withBraces(`${before}${choice}${after}`)) ?? [raw];
}

function fieldsOf(raw: string, scope: Scope, splits = true): string[] {
  const [assignment] = commandOf(`x=${raw}`)?.prefix ?? [];
  if (assignment?.type !== 'Assignment' || assignment.value.type !== 'Word') return [UNKNOWN];
  const { parts, value } = assignment.value;
  const pieces = parts?.flatMap(part => {
    if (part.type === 'DoubleQuoted') return part.parts.map(inner => valuesOf(inner, scope));
    const values = valuesOf(part, scope);
    return [splits && !('value' in part) ? values.flatMap(one => one.split(/\s+/)) : values];
  });
  const fields = [''];
  for (const [first = '', ...rest] of pieces ?? [[value]]) fields.push(fields.pop() + first, ...rest);
  return /['"]/.test(raw) ? fields : fields.filter(Boolean);
}

function valuesOf(part: WordPart, scope: Scope): string[] {
  if ('value' in part) return [part.value];
  if (part.type === 'SimpleExpansion') return parameter(part.text.slice(1), scope);
  if (part.type === 'ParameterExpansion') return parameter(part.text.slice(2, -1), scope);
  if (part.type === 'BraceExpansion') return [part.text];
  return [/^\$\((sudo )?mktemp\b/.test(part.text) ? `/tmp/${UNKNOWN}` : UNKNOWN];
}

function parameter(text: string, { variables, args }: Scope): string[] {
  if (text === '@') return args;
  const [, name = '', operator] = /^(\w+)(%\/\*|##?\*\/)?$/.exec(text) ?? [];
  const value = /^\d$/.test(name)
    ? args[Number(name) - 1]
    : Object.hasOwn(variables, name) && variables[name];
  if (typeof value !== 'string') return [UNKNOWN];
  if (operator === '%/*') return [value.replace(/\/[^/]*$/, '')];
  return [operator ? value.replace(operator === '##*/' ? /^.*\// : /^[^/]*\//, '') : value];
}
