/** From text to the rules' tree, by way of unbash's. Never throws. */
import type * as Bash from 'unbash';
import { forEachChild, parse } from 'unbash';
import type { Command, Pipeline, Redirect, Script, Word } from './tree.ts';

export function parseShell(text: string): Script {
  try {
    return scriptIn(parse(text));
  } catch (error) {
    if (error instanceof RangeError) return { pipelines: [], isTooDeep: true };
    throw error;
  }
}

/** unbash stops at some 250 levels of most constructs, and the others overflow the stack. Both are a RangeError here. */
function scriptIn({ commands, errors }: Bash.ParsedScript): Script {
  if (errors?.some(({ message }) => /nesting/.test(message))) throw new RangeError('too deep');
  return scriptOf(commands);
}

const scriptOf = (statements: readonly Bash.Statement[]): Script => ({
  pipelines: statements.flatMap(({ command }) =>
    command.type === 'AndOr'
      ? command.commands.map((one, index) => pipelineOf(one, command.operators[index - 1]))
      : pipelineOf(command),
  ),
});

const pipelineOf = (node: Bash.PipelineNode, after?: Pipeline['after']): Pipeline => ({
  commands: (node.type === 'Pipeline' ? node.commands : [node]).map(commandOf),
  ...(after && { after }),
});

function commandOf(node: Bash.CommandNode | Bash.CompoundList): Command {
  const command: Command = { at: node.pos, assignments: [], words: [], redirects: [] };
  const holding = (
    kind: Command['kind'],
    words: Bash.Word[],
    ...lists: (Bash.CompoundList | undefined)[]
  ) => ({
    ...command,
    kind,
    words: words.map(wordOf),
    body: scriptOf(lists.flatMap(list => list?.commands ?? [])),
  });
  switch (node.type) {
    case 'Command':
      return {
        at: node.pos,
        assignments: node.prefix
          .filter(one => one.type === 'Assignment')
          .map(one => ({ at: one.pos, name: one.name, value: assigned(one) })),
        words: [...(node.name ? [node.name] : []), ...node.args].map(wordOf),
        redirects: node.redirects.map(redirectOf),
      };
    case 'Redirected':
      return { ...commandOf(node.command), redirects: node.redirects.map(redirectOf) };
    case 'TestCommand':
      return { ...command, words: [word(node, '[[', '[[')] };
    case 'ArithmeticCommand':
      return { ...command, words: [word(node, '((', '((')] };
    case 'Function':
      return {
        ...holding('function', [node.name]),
        body: { pipelines: [{ commands: [commandOf(node.body)] }] },
      };
    case 'Coproc':
      return { ...holding('subshell', []), body: { pipelines: [{ commands: [commandOf(node.body)] }] } };
    case 'Subshell':
      return holding('subshell', [], node.body);
    case 'BraceGroup':
      return holding('group', [], node.body);
    case 'CompoundList':
      return holding('group', [], node);
    case 'For':
      return holding('for', [node.name, ...(node.wordlist ?? [])], node.body);
    case 'Select':
      return holding('conditional', [...(node.wordlist ?? [])], node.body);
    case 'ArithmeticFor':
      return holding('conditional', [], node.body);
    case 'While':
      return holding('conditional', [], node.clause, node.body);
    case 'If':
      return holding(
        'conditional',
        [],
        ...[node, ...node.elif].flatMap(one => [one.clause, one.then]),
        node.else,
      );
    case 'Case':
      return holding('conditional', [node.word], ...node.items.map(({ body }) => body));
  }
}

function assigned({ pos, text, value }: Bash.Assignment): Word {
  const raw = text.slice(value.pos - pos);
  return word(value, raw, value.type === 'Word' ? value.value : raw);
}

/** An assignment is a word behind `export` and the like. */
const wordOf = (node: Bash.Word | Bash.Assignment): Word =>
  word(
    node,
    node.text,
    node.type === 'Word' ? node.value : node.text.slice(0, node.value.pos - node.pos) + assigned(node).value,
  );

const word = (node: Bash.SyntaxNode, raw: string, value: string): Word => ({
  at: node.pos,
  raw,
  value,
  ...partsOf(node),
});

function partsOf(node: Bash.SyntaxNode): Pick<Word, 'substitutions' | 'literals'> {
  const parts = [node];
  for (const part of parts) if (part.type !== 'Script') forEachChild(part, child => parts.push(child));
  parts.sort((a, b) => a.pos - b.pos);
  return {
    substitutions: parts.flatMap(part => (part.type === 'Script' ? scriptIn(part) : [])),
    literals: parts.flatMap(part => (part.type === 'SingleQuoted' ? part.value : [])),
  };
}

function redirectOf(node: Bash.Redirection): Redirect {
  const { pos: at, operator, descriptor } = node;
  const fd = descriptor?.type === 'FileDescriptor' ? descriptor.value : operator.startsWith('<') ? 0 : 1;
  const target = node.type === 'HereDoc' ? node.delimiter : node.target;
  const redirect = {
    at,
    fd,
    operator,
    target: word(target ?? node, target?.text ?? '', target?.value ?? ''),
  };
  if (node.type !== 'HereDoc') return redirect;
  const { body, delimiter, closing } = node;
  const hereDocument = {
    at: body.pos,
    body: body.text,
    quoted: delimiter?.quoted === true,
    closed: closing !== undefined,
    substitutions: partsOf(body).substitutions,
  };
  return { ...redirect, hereDocument };
}
