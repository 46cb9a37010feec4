/** The attributes of a step's fence: which there are, which kind may have which, and what their values mean. */

import { parseDuration } from '../../base/duration.ts';
import type { Place } from '../../base/errors.ts';
import type { Finding } from './finding.ts';
import type { StepKind } from './manifest.ts';
import { type MetaAttribute, parseMeta } from './meta.ts';
import type { Fence } from './parse.ts';

export const KINDS: readonly StepKind[] = ['step', 'event', 'show', 'gate'];

/** What a step gets when it does not say: ten minutes to run; its check is looked at once, right after. */
export const DEFAULT_TIMEOUT_MS = 600_000;
export const DEFAULT_SETTLE_MS = 0;

/** Read by the page alone: a frame's title, long lines wrapped, the recorded output open. */
const DISPLAY = ['title', 'wrap', 'output'];

type Form = 'place' | 'ids' | 'duration' | 'words' | 'id' | 'flag' | 'flag or id' | 'reasons';
export const FORMS: Record<string, { form: Form; kinds: readonly StepKind[] }> = {
  on: { form: 'place', kinds: KINDS },
  for: { form: 'place', kinds: KINDS },
  needs: { form: 'ids', kinds: KINDS },
  built: { form: 'ids', kinds: KINDS },
  timeout: { form: 'duration', kinds: KINDS },
  settle: { form: 'duration', kinds: ['step', 'event', 'gate'] },
  reboots: { form: 'flag', kinds: ['step', 'event'] },
  destroys: { form: 'words', kinds: ['step', 'event'] },
  hands: { form: 'duration', kinds: ['step', 'event'] },
  either: { form: 'id', kinds: ['step', 'event', 'gate'] },
  unless: { form: 'id', kinds: ['step'] },
  notrun: { form: 'flag', kinds: KINDS },
  later: { form: 'flag', kinds: ['step', 'gate'] },
  when: { form: 'words', kinds: KINDS },
  inturn: { form: 'flag or id', kinds: ['step', 'event', 'gate'] },
  installs: { form: 'flag', kinds: ['step', 'event'] },
  restarts: { form: 'ids', kinds: ['step', 'event'] },
  founds: { form: 'id', kinds: ['step'] },
  optional: { form: 'reasons', kinds: KINDS },
  undoes: { form: 'ids', kinds: ['event'] },
};

/** The values of `optional`: why the runner may leave a step out, and which kinds may say so. */
export const REASONS: Record<string, readonly StepKind[]> = {
  drill: KINDS,
  lesson: ['event', 'show'],
  example: KINDS,
  asked: ['event'],
  byhand: ['step'],
  allmachines: ['gate'],
  lab: KINDS,
};

/** Lower case words joined by single hyphens: `etcd-start`. */
export const isId = (text: string): boolean =>
  /^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(text) && text.length <= 64;

export interface ReadFence {
  fence: Fence;
  kind: StepKind | 'check';
  id: string;
  values: Map<string, string | true>;
  findings: Finding[];
  /** Position of an attribute, or of the fence. */
  placeOf(name: string): Place;
}

/** null when the fence is neither a step nor a check: then it is only an illustration. */
export function readFence(fence: Fence): ReadFence | null {
  const meta = parseMeta(fence.meta);
  const first = meta.attributes[0];
  const named = meta.attributes.filter(a => a.name === 'check' || KINDS.includes(a.name as StepKind));
  if (!first || named.length === 0) return null;
  const at = (column: number): Place => ({ ...fence.place, column: fence.metaColumn + column });
  const placeOf = (name: string): Place => {
    const found = meta.attributes.find(a => a.name === name);
    return found ? at(found.at) : fence.place;
  };
  const kind = (named[0] as MetaAttribute).name as StepKind | 'check';
  const id = named[0]?.value;
  const findings = [
    ...meta.problems.map(problem => attributeFinding(at(problem.at), problem.what)),
    ...checkOpening(fence, first, named, placeOf),
    ...meta.attributes
      .filter(a => a !== named[0])
      .flatMap(a => checkAttribute(a, kind, at(a.at), isRepeated(meta.attributes, a))),
  ];
  const values = new Map(meta.attributes.map(a => [a.name, a.value]));
  return { fence, kind, id: typeof id === 'string' ? id : '', values, findings, placeOf };
}

const isRepeated = (all: MetaAttribute[], one: MetaAttribute): boolean =>
  all.findIndex(a => a.name === one.name) !== all.indexOf(one);

function checkOpening(
  fence: Fence,
  first: MetaAttribute,
  named: MetaAttribute[],
  placeOf: (name: string) => Place,
): Finding[] {
  const findings: Finding[] = [];
  const [name, second] = named as [MetaAttribute, MetaAttribute | undefined];
  if (fence.lang !== 'sh')
    findings.push({
      place: fence.place,
      rule: 'fence',
      what: `the language of this ${name.name} is \`${fence.lang || 'missing'}\``,
      why: 'steps and checks must be shell text',
      mend: `begin the fence with \`sh ${name.name}=\``,
    });
  if (first !== name)
    findings.push(
      attributeFinding(placeOf(name.name), `\`${name.name}\` isn't the first attribute`, 'write it first'),
    );
  if (second)
    findings.push(attributeFinding(placeOf(second.name), `both \`${name.name}\` and \`${second.name}\``));
  if (typeof name.value !== 'string' || !isId(name.value))
    findings.push({
      place: placeOf(name.name),
      rule: 'step-id',
      what: `\`${name.value === true ? '' : name.value}\` isn't a valid id`,
      why: 'the journal and the command line identify the step by its id',
      mend: 'use lowercase words joined by single hyphens, such as `etcd-start`, with at most 64 characters',
    });
  return findings;
}

function checkAttribute(
  attribute: MetaAttribute,
  kind: StepKind | 'check',
  place: Place,
  repeated: boolean,
): Finding[] {
  const { name, value } = attribute;
  if (name === 'check' || KINDS.includes(name as StepKind) || DISPLAY.includes(name)) return [];
  const known = FORMS[name];
  if (!known) {
    const all = kind === 'check' ? [] : Object.keys(FORMS).filter(n => FORMS[n]?.kinds.includes(kind));
    const mend = all.length
      ? `use one of these: ${all.join(', ')}`
      : 'a check has no attributes except its id';
    return [attributeFinding(place, `unknown attribute \`${name}\``, mend)];
  }
  if (kind === 'check') return [attributeFinding(place, `\`${name}\` on a check`, 'move it to the step')];
  if (!known.kinds.includes(kind))
    return [
      attributeFinding(place, `\`${name}\` on a ${kind}`, `only ${known.kinds.join(' and ')} may have it`),
    ];
  if (repeated) return [attributeFinding(place, `\`${name}\` twice`, 'keep only one')];
  const problem = valueProblem(known.form, value, kind);
  if (!problem) return [];
  const rule = known.form === 'place' ? 'place' : 'attribute';
  return [{ ...attributeFinding(place, `\`${name}\`: ${problem.what}`, problem.mend), rule }];
}

function valueProblem(
  form: Form,
  value: string | true,
  kind: StepKind,
): { what: string; mend: string } | null {
  if (form === 'flag') return value === true ? null : { what: 'takes no value', mend: 'write only the word' };
  if (form === 'flag or id') return value === true ? null : valueProblem('id', value, kind);
  const text = value === true ? '' : value;
  if (text.trim() === '') return { what: 'has no value', mend: 'write it as name="value"' };
  if (form === 'reasons') {
    const allowed = Object.keys(REASONS).filter(reason => REASONS[reason]!.includes(kind));
    const wrong = text
      .trim()
      .split(/\s+/)
      .find(word => !allowed.includes(word));
    if (wrong) return { what: `\`${wrong}\` isn't for this ${kind}`, mend: `use ${allowed.join(', ')}` };
  }
  if (form === 'duration' && parseDuration(text) === null)
    return {
      what: `\`${text}\` isn't a duration`,
      mend: 'write a number and its unit, such as 30s, 2m, or 1h',
    };
  if (form === 'id' && !isId(text))
    return { what: `\`${text}\` isn't a valid name`, mend: 'use lowercase words and hyphens' };
  const bad = form === 'ids' ? text.split(/\s+/).find(id => !isId(id)) : undefined;
  return bad === undefined
    ? null
    : { what: `\`${bad}\` isn't a valid id`, mend: 'separate the ids with spaces' };
}

const attributeFinding = (place: Place, what: string, mend = 'write it as name="value"'): Finding => ({
  place,
  rule: 'attribute',
  what,
  why: "the runner wouldn't do what the page says",
  mend,
});
