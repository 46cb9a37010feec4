/**
 * Rules `shell-syntax` and `shellcheck`: what the shell itself and shellcheck say of each text, and of the shell
 * programs inside it.
 */

import { availableParallelism } from 'node:os';
import { installLine } from '../../../base/host-packages.ts';
import type { Finding } from '../finding.ts';
import { type Linted, programsInside, runOn, type Source } from './linter.ts';
import type { StepText } from './rule.ts';

/** As the runner starts it; shellcheck takes `-e` from it and does not ask for `cd … || exit`. */
const HEADER = '#!/bin/bash -eu\n';

export const SHELLCHECK_MISSING = `shellcheck isn't installed, so its checks were skipped (to install it: ${installLine([{ package: 'shellcheck' }])})`;

/** `shellcheck`: the program to call; tests name another. */
export async function shellPrograms(texts: readonly StepText[], shellcheck = 'shellcheck'): Promise<Linted> {
  if (texts.length === 0) return { findings: [] };
  const syntax = [
    ...texts.filter(({ script }) => script.isTooDeep).map(tooDeep),
    ...(await bashSyntax(texts.filter(({ script }) => !script.isTooDeep))),
  ];
  const sound = texts.filter(text => !syntax.some(one => one.text === text));
  const sources = sound.flatMap(text => [
    wholeText(text),
    ...programsInside(text, 'bash'),
    ...programsInside(text, 'sh'),
  ]);
  const checked = await Promise.all(sharesOf(sources).map(share => runShellcheck(share, shellcheck)));
  const findings = [...syntax.map(one => one.finding), ...checked.flatMap(one => one.findings)];
  return { ...checked.find(({ notice }) => notice), findings };
}

/** shellcheck uses one processor. Each further one costs memory, and pays only for a hundred texts. */
function sharesOf(sources: Source[]): Source[][] {
  const shares = Math.min(availableParallelism(), 8, Math.ceil(sources.length / 100));
  return [...Map.groupBy(sources, (_, index) => index % shares).values()];
}

const wholeText = (text: StepText): Source => ({
  text: HEADER + text.text,
  name: `the ${text.isCheck ? 'check' : 'text'} of \`${text.step.id}\``,
  placeOf: (line, column) => text.atLine(line - 2, column - 1),
});

const tooDeep = (text: StepText): { text: StepText; finding: Finding } => ({
  text,
  finding: {
    place: text.at(0),
    rule: 'shell-syntax',
    what: `${wholeText(text).name} is nested too deeply`,
    why: "lint and `kfs explain` can't read it",
    mend: 'split it into simpler commands',
  },
});

const SYNTAX_LOOP = 'for f in "$@"; do LC_ALL=C bash -n "$f"; done; true';

async function bashSyntax(texts: readonly StepText[]): Promise<{ text: StepText; finding: Finding }[]> {
  const { stderr } = await runOn(texts.map(wholeText), 'bash', ['-c', SYNTAX_LOOP, 'bash']);
  const seen = new Set<StepText>();
  return stderr.split('\n').flatMap(line => {
    const match = /^(.*?): line (\d+): (?:(?:syntax error|warning): )?(.*)$/.exec(line);
    const text = match ? texts[Number(match[1])] : undefined;
    if (!match || !text || seen.has(text)) return [];
    seen.add(text);
    const finding: Finding = {
      place: text.atLine(lineWithin(text, Number(match[2]))),
      rule: 'shell-syntax',
      what: `bash can't parse the ${text.isCheck ? 'check' : 'text'} of \`${text.step.id}\``,
      why: match[3] as string,
      mend: 'close all quotes, brackets, and here-documents',
    };
    return [{ text, finding }];
  });
}

/** From bash's line number, header and end of file included, to a line of the text, from 0. */
const lineWithin = (text: StepText, line: number): number =>
  Math.max(0, Math.min(line - 2, text.text.replace(/\n$/, '').split('\n').length - 1));

interface Comment {
  file: string;
  line: number;
  column: number;
  code: number;
  message: string;
}

async function runShellcheck(sources: readonly Source[], program: string): Promise<Linted> {
  const result = await runOn(sources, program, ['--severity=warning', '--format=json1', '--norc']);
  if (result.code === 'ENOENT') return { findings: [], notice: SHELLCHECK_MISSING };
  if (!result.stdout.trim().startsWith('{'))
    throw new Error(`shellcheck failed: ${result.stderr || result.shortMessage}`);
  const { comments } = JSON.parse(result.stdout) as { comments: Comment[] };
  return {
    findings: comments
      .filter(comment => !isOfThePlan(comment))
      .flatMap(comment => {
        const source = sources[Number(comment.file)];
        return source ? [toFinding(comment, source)] : [];
      }),
  };
}

/** The runner exports the plan's variables; shellcheck cannot know. */
const isOfThePlan = ({ code, message }: Comment): boolean => code === 2154 && /\bKFS_/.test(message);

function toFinding({ line, column, code, message }: Comment, source: Source): Finding {
  return {
    place: source.placeOf(line, column),
    rule: 'shellcheck',
    what: `SC${code} in ${source.name}`,
    why: message.trim().replace(/\.$/, ''),
    mend: `see shellcheck.net/wiki/SC${code}`,
  };
}
