/** Expands words as the shell would, as far as that's possible without running anything. */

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
  let text = '';
  for (let at = 0; at < body.length; ) {
    const piece = quotedPiece(body, at, scope, /[$`\\\n]/);
    text += piece.values.join(' ');
    at = piece.end;
  }
  return text;
}

/** `{a,"b"}`, where no quote is open before it. */
const BRACES =
  /^((?:[^'"{$]|\$\{[^}]*\}|\$(?!\{)|'[^']*'|"[^"]*")*)\{((?:[^{}'"\s,]|"[^",]*")*(?:,(?:[^{}'"\s,]|"[^",]*")*)+)\}(.*)$/s;

function withBraces(raw: string): string[] {
  const [, before, choices, after] = (raw.includes('{') && BRACES.exec(raw)) || [];
  return choices?.split(',').flatMap(choice => withBraces(`${before}${choice}${after}`)) ?? [raw];
}

interface Piece {
  values: string[];
  end: number;
}

function fieldsOf(raw: string, scope: Scope, splits = true): string[] {
  const fields = [''];
  const add = ([first = '', ...rest]: string[]) => fields.push(fields.pop() + first, ...rest);
  let isQuoted = false;
  for (let at = 0; at < raw.length; ) {
    const character = raw[at];
    let piece: Piece;
    if (character === '"') {
      isQuoted = !isQuoted;
      piece = { values: [], end: at + 1 };
    } else if (isQuoted) piece = quotedPiece(raw, at, scope, /[$`"\\\n]/);
    else if (character === "'") {
      const end = closing(raw, at);
      piece = { values: [raw.slice(at + 1, end)], end: end + 1 };
    } else {
      piece = quotedPiece(raw, at, scope, /./s);
      if (character === '$' && splits) piece.values = piece.values.flatMap(value => value.split(/\s+/));
    }
    add(piece.values);
    at = piece.end;
  }
  return /['"]/.test(raw) ? fields : fields.filter(Boolean);
}

function quotedPiece(text: string, at: number, scope: Scope, escapable: RegExp): Piece {
  const [character = '', next = ''] = [text[at], text[at + 1]];
  if (character === '\\' && escapable.test(next)) return { values: [next === '\n' ? '' : next], end: at + 2 };
  if (character === '`') return { values: [UNKNOWN], end: closing(text, at) + 1 };
  if (character !== '$') return { values: [character], end: at + 1 };
  if (next === '(' || next === '{') {
    const end = closing(text, at + 1);
    const inner = text.slice(at + 2, end);
    return { values: next === '{' ? parameter(inner, scope) : [outputOf(inner)], end: end + 1 };
  }
  const name = /^(?:[A-Za-z_]\w*|[\d@*#?$!])/.exec(text.slice(at + 1, at + 80))?.[0];
  return name
    ? { values: parameter(name, scope), end: at + 1 + name.length }
    : { values: ['$'], end: at + 1 };
}

const outputOf = (command: string): string =>
  /^(sudo )?mktemp\b/.test(command) ? `/tmp/${UNKNOWN}` : UNKNOWN;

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

const CLOSES: Record<string, string> = { '(': ')', '{': '}', '"': '"', "'": "'", '`': '`' };

/** The offset of the quote or bracket that closes the one at `from`, or the end of the text. */
function closing(text: string, from: number): number {
  const opening = text[from]!;
  for (let at = from + 1; at < text.length; at++) {
    const character = text[at]!;
    if (character === CLOSES[opening]) return at;
    if (opening === "'") continue;
    if (character === '\\') at++;
    else if (opening === '"' ? character === '(' && text[at - 1] === '$' : `"'${opening}`.includes(character))
      at = closing(text, at);
  }
  return text.length;
}
