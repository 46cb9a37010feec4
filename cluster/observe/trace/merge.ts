/** Makes one timeline of the evidence. It invents no time, and ends at the first component that didn't act. */

import { duration } from '../../../base/duration.ts';
import { plain } from '../../../base/plain-line.ts';
import { count, listed } from '../../../base/words.ts';
import type { Evidence, Line } from './evidence.ts';
import { Facts, type Version, valueAt } from './facts.ts';
import type { Lane, Trace, TraceEvent } from './model.ts';
import { field, quote } from './quote.ts';
import { type Stage, stagesOf } from './stages.ts';

/** An event with the line that gives it its time. */
type Entry = Omit<TraceEvent, 'ms'> & { line?: Line | undefined };

const NAMES: Partial<Record<Lane, string>> = {
  Controllers: 'the controller manager',
  Scheduler: 'the scheduler',
  kubelet: 'the kubelet',
};
/** Who writes the Events about a lane. */
const REPORTERS: Partial<Record<Lane, RegExp>> = {
  Controllers: /controller/,
  Scheduler: /scheduler/,
  kubelet: /kubelet/,
  containerd: /kubelet/,
};
const ON_CONTROL: Lane[] = ['Controllers', 'Scheduler'];
/** Only the pod's node has evidence of these. */
const NODE_ONLY = ['rule', 'dns', 'response'];

export function merge(evidence: Evidence): Trace {
  const facts = new Facts(evidence);
  const stages = stagesOf(facts);
  const isReached = (stage: Stage): boolean =>
    stage.line !== undefined || stages.some(later => later.after === stage.id && isReached(later));
  const next = stages.find(stage => stage.awaited && !isReached(stage));
  const reached = stages.slice(0, next && stages.indexOf(next)).filter(isReached);
  const entries = inOrder(reached.flatMap(stage => [...outageOf(stage, facts, reached), entryOf(stage)]));
  if (next) entries.push(...(evidence.hasEnded ? [haltOf(next, facts)] : outageOf(next, facts, reached)));
  const start = entries.find(({ line }) => line?.at !== undefined)?.line?.at ?? 0;
  const events = entries.map(({ line, ...event }) => ({
    ...event,
    ...(line?.at !== undefined && { ms: Math.round(line.at - start) }),
  }));
  const outcome = !next ? 'responded' : evidence.hasEnded ? 'halted' : 'running';
  const total = entries.find(({ id }) => id === 'authentication')?.line && events.at(-1)?.ms;
  const headline = {
    responded: `The pod responded${total ? ` ${duration(total)} after the API server received the Deployment` : ''}.`,
    halted: `The trace ended while waiting for ${next?.awaited}.`,
    running: `Waiting for ${next?.awaited}…`,
  }[outcome];
  return { outcome, headline, namespace: evidence.namespace, events, notes: notesOf(entries, facts) };
}

function entryOf({ line, marks = [], change, summary, awaited, unit: _unit, ...stage }: Stage): Entry {
  const missing = awaited && !line ? ' The trace found no line for this, but later events depend on it.' : '';
  return {
    ...stage,
    kind: line ? 'observed' : 'explained',
    text: stage.text + missing,
    line,
    ...(line && { evidence: quote(line, marks) }),
    ...(change && { change }),
    ...(summary && { summary }),
  };
}

/** The line that shows a stage's service as stopped, if it was stopped on every machine that could have done the work. */
function stoppedLine({ lane, unit }: Stage, facts: Facts): Line | undefined {
  const machines = ON_CONTROL.includes(lane) ? facts.evidence.control : [facts.node];
  const lines = machines.map(name =>
    facts.lines('unit').find(({ machine, text }) => machine === name && text.startsWith(`${unit}: `)),
  );
  return lines.every(line => line && /: (inactive|failed)$/.test(line.text)) ? lines[0] : undefined;
}

const startedLine = ({ lane, unit }: Stage, facts: Facts): Line | undefined =>
  ON_CONTROL.includes(lane)
    ? facts.lines('systemd').find(({ text }) => text.includes(` ${unit}`))
    : facts.onNode('systemd', ` ${unit}`);

/** Goes before the first stage of a service that wasn't running. */
function outageOf(stage: Stage, facts: Facts, reached: Stage[]): Entry[] {
  const { id, lane, after, step, unit } = stage;
  const stopped = stoppedLine(stage, facts);
  if (!stopped || (reached.find(other => other.unit === unit) ?? stage) !== stage) return [];
  const name = NAMES[lane] ?? lane;
  const line = startedLine(stage, facts);
  const cause = reached.find(other => other.id === after)?.line;
  // It was back before there was anything for it to do.
  if (line?.at !== undefined && cause?.at !== undefined && line.at < cause.at) return [];
  const wait: Entry = {
    id: `${id}-stopped`,
    kind: 'stopped',
    lane,
    ...(after && { after }),
    title: `Nothing happens: ${name} is stopped`,
    text: `No other component takes over, and none reports an error. Your objects stay in etcd, and wait for ${stage.awaited}.`,
    evidence: quote(stopped, [/\w+$/]),
    step,
  };
  if (!line) return [wait];
  const start: Entry = {
    id: `${id}-started`,
    kind: 'started',
    lane,
    after: wait.id,
    title: `${name.replace(/^the/, 'The')} starts again`,
    text: 'Nobody repeats the command, and no message has waited in a queue. The component reads the current objects from the API server, and finds the work that is left.',
    line,
    evidence: quote(line, [/Start\w+ \S+/]),
    step,
  };
  return [wait, start];
}

function haltOf(stage: Stage, facts: Facts): Entry {
  const { id, lane, to, after, step, awaited } = stage;
  const halt = {
    id: `${id}-halted`,
    kind: 'halted',
    lane: lane === 'You' ? to! : lane,
    step,
    ...(after && { after }),
  } as const;
  const blind = facts.onNode('blind');
  if (blind && NODE_ONLY.includes(id)) {
    const text = `${facts.node} couldn’t be observed, so the trace can’t tell whether the cluster got further.`;
    return { ...halt, title: 'The evidence ends here', text, evidence: quote(blind, []) };
  }
  const title = `The trace ends at ${NAMES[halt.lane] ?? halt.lane.replace('Your', 'your')}`;
  const waited = `It waited in vain for ${awaited}.`;
  const stopped = !startedLine(stage, facts) && stoppedLine(stage, facts);
  if (stopped)
    return {
      ...halt,
      title,
      text: `${waited} The service isn’t running.`,
      evidence: quote(stopped, [/\w+$/]),
    };
  const attempt = id === 'dns' ? facts.lines('dns').at(-1) : id === 'response' && facts.lines('curl').at(-1);
  if (attempt) return { ...halt, title, text: waited, evidence: quote(attempt, []) };
  const warning = warningOf(stage, facts);
  if (!warning) return { ...halt, title, text: `${waited} Kubernetes has reported no error.` };
  const text = `${waited} Kubernetes reports: ${plain(valueAt(warning.object, 'message') ?? '')}`;
  return { ...halt, title, text, evidence: quote(warning.line, [field('reason'), field('message')]) };
}

/** The first warning of this component usually names the cause. But a failed probe is only the symptom of a crash. */
function warningOf({ id, lane }: Stage, facts: Facts): Version | undefined {
  const [crash] = id === 'ready' ? facts.events('reason', 'BackOff') : [];
  const isOwn = ({ object }: Version) => REPORTERS[lane]?.test(valueAt(object, 'reportingComponent') ?? '');
  return crash ?? facts.events('type', 'Warning').find(isOwn);
}

/** By time, but never before the cause. An event without a time follows its cause, and a wait comes when nothing else is left. */
function inOrder(entries: Entry[]): Entry[] {
  const left = [...entries];
  const ordered: Entry[] = [];
  const isBlocked = (entry: Entry) =>
    left.some(({ id }) => id === entry.after || id.startsWith(`${entry.id}-`)) ||
    // The trace sends its query only after the rule, and its request after the query.
    (NODE_ONLY.includes(entry.id) && left[0] !== entry);
  const timeOf = ({ id, kind, line }: Entry) =>
    kind === 'stopped'
      ? (left.find(({ after }) => after === id)?.line?.at ?? Number.MAX_VALUE)
      : (line?.at ?? Number.NEGATIVE_INFINITY);
  while (left.length > 0) {
    const first = left.filter(entry => !isBlocked(entry)).reduce((a, b) => (timeOf(b) < timeOf(a) ? b : a));
    ordered.push(...left.splice(left.indexOf(first), 1));
  }
  return ordered;
}

function notesOf(entries: Entry[], facts: Facts): string[] {
  const timed = entries.flatMap(({ line }) => (line?.at === undefined ? [] : [line]));
  const clocks = [...new Set(timed.flatMap(({ machine }) => machine ?? []))].sort();
  const reversed = timed.flatMap((line, index) => {
    const earlier = timed[index - 1];
    return earlier && Math.round(earlier.at! - line.at!) > 0 ? [earlier.machine === line.machine] : [];
  });
  const notes = [
    clocks.length > 1 &&
      `The times come from the clocks of ${listed(clocks)}. Events that are close together may have happened in another order.`,
    reversed.includes(false) &&
      'These clocks put an effect before its cause. The timeline keeps the cause first.',
    reversed.includes(true) &&
      'A line was logged later than the event that it caused. The timeline keeps the cause first.',
    facts.malformed.length > 0 &&
      `The trace couldn’t read ${count(facts.malformed.length, 'line')} of evidence.`,
    ...facts.lines('blind').map(({ machine, text }) => `Evidence from ${machine} is missing: ${plain(text)}`),
  ];
  return notes.filter(note => note !== false);
}
