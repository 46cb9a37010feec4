/**
 * Rules `variable` and `variable-remote`: a step uses only what the plan gives it where it runs. An undefined variable
 * would stop the step (`set -u`), and only in the middle of it.
 */
import type { Finding } from '../finding.ts';
import { programOf } from '../shell/program.ts';
import { commandsOf } from '../shell/tree.ts';
import type { StepText } from './rule.ts';

/** A variable that the plan defines. Without a scope it is there everywhere. */
export interface KnownVariable {
  name: string;
  scope?: 'cluster' | 'machine' | 'workstation';
}

export const variables =
  (known: readonly KnownVariable[]) =>
  (text: StepText): Finding[] => [
    ...unknownVariables(text, known),
    ...unknownBuilds(text, known),
    ...remoteVariables(text),
  ];

/** `built="…"` names what the plan has versions of. */
function unknownBuilds({ step, isCheck }: StepText, known: readonly KnownVariable[]): Finding[] {
  if (isCheck) return [];
  const written = `${step.text}${step.check?.text ?? ''}`;
  const unknown = step.variables.filter(
    name => !written.includes(name) && !known.some(one => one.name === name),
  );
  return unknown.map(name => ({
    place: step.place,
    rule: 'variable',
    what: `\`built\` names a component that has no variable \`$${name}\``,
    why: "the step wouldn't become stale after a new build of the component",
    mend: 'use the name from `kfs plan variables`, in lowercase and with hyphens',
  }));
}

function unknownVariables({ text, step, at }: StepText, known: readonly KnownVariable[]): Finding[] {
  const seen = new Set<string>();
  return [...text.matchAll(/(?:\$\{?|\b)(KFS_[A-Z][A-Z0-9_]*)\b/g)].flatMap(match => {
    const name = match[1] as string;
    const variable = known.find(one => one.name === name);
    const problem = variable ? outOfScope(variable, step.on, step.for) : undefinedVariable(name, known);
    if (!problem || seen.has(name)) return [];
    seen.add(name);
    return [{ place: at(match.index), rule: 'variable', ...problem }];
  });
}

function undefinedVariable(name: string, known: readonly KnownVariable[]) {
  const near = known.find(one => one.name.startsWith(name) || name.startsWith(one.name));
  return {
    what: `the plan doesn't define \`$${name}\``,
    why: 'the step would stop there',
    mend: near
      ? `use \`$${near.name}\``
      : "use a variable from `kfs plan variables`, or from a runbook's book.yaml",
  };
}

function outOfScope({ name, scope }: KnownVariable, on: string, forRole: string | undefined) {
  if (scope === 'workstation' && on !== 'workstation')
    return {
      what: `\`$${name}\` is used on a machine`,
      why: 'this variable exists only on the workstation',
      mend: 'run the step on="workstation", or use another variable',
    };
  if (scope === 'machine' && on === 'workstation' && forRole === undefined)
    return {
      what: `\`$${name}\` is used on the workstation, without a machine`,
      why: 'it could mean any of the machines',
      mend: 'add for="…", or use a variable that all machines share',
    };
  return null;
}

/** `ssh machine 'echo $KFS_X'`: expands there, where nobody has set it. */
function remoteVariables({ script, at }: StepText): Finding[] {
  return [...commandsOf(script)]
    .filter(command => programOf(command)?.name === 'ssh')
    .flatMap(command => {
      const word = command.words.find(one => one.literals.some(literal => /\$\{?KFS_/.test(literal)));
      if (!word) return [];
      return {
        place: at(word.at),
        rule: 'variable-remote',
        what: 'a variable of the plan is in single quotes, in a command for ssh',
        why: 'it would expand on the machine, where nothing sets it',
        mend: 'use double quotes for that part',
      };
    });
}
