/** On evidence from the lab: the page's three recordings, and a trace whose container crashed. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { assertNone } from '../../../base/testing/assert-none.ts';
import { seeded } from '../../../base/testing/seeded.ts';
import { RECORDINGS } from '../../../components/trace/recordings.ts';
import { findStep } from '../../../runner/book/order.ts';
import { manifest } from '../../testing/book.ts';
import { type Evidence, evidenceSchema, type Line } from './evidence.ts';
import { piecesOf } from './excerpt.ts';
import { Facts } from './facts.ts';
import { merge } from './merge.ts';
import type { Trace } from './model.ts';
import crashing from './testing/crashing.json' with { type: 'json' };

const { apply } = RECORDINGS;
const CHAIN =
  'apply authentication authorization admission stored replicaset pod binding kubelet network sandbox image container probe ready endpoint rule dns response'.split(
    ' ',
  );

const withLines = (lines: Line[], of = apply): Evidence => ({ ...of, lines });
const without = (drop: (line: Line) => boolean, of = apply) =>
  withLines(
    of.lines.filter(line => !drop(line)),
    of,
  );
const event = ({ events }: Trace, id: string) => events.find(each => each.id === id)!;
const chainOf = ({ events }: Trace) => events.map(({ id }) => id).filter(id => id !== 'service');
const marked = (trace: Trace, id: string) =>
  piecesOf(event(trace, id).evidence!, false)
    .flatMap(({ text, isMarked }) => (isMarked ? text : []))
    .join(' ');

test('a whole trace has every component in order, each with its own line', () => {
  const trace = merge(apply);
  assert.deepEqual([trace.outcome, trace.notes, chainOf(trace)], ['responded', [], CHAIN]);
  const explained = trace.events.filter(({ kind }) => kind === 'explained');
  assert.deepEqual(
    explained.map(({ id, ms, evidence }) => [id, ms, evidence]),
    ['admission', 'probe'].map(id => [id, undefined, undefined]),
  );
  const collected = apply.lines.map(({ text }) => text.replaceAll('\r', '').trim());
  for (const { id, evidence } of trace.events) assert.ok(!evidence || collected.includes(evidence.line), id);
  assert.match(marked(trace, 'authorization'), /RBAC: allowed by/);
  assert.match(
    marked(trace, 'stored'),
    new RegExp(`/registry/.* ${event(trace, 'stored').change!.revision}$`),
  );
  assert.match(marked(trace, 'binding'), /system:kube-scheduler/);
  assert.match(marked(trace, 'ready'), /system:node:n1.*"status":"True","type":"Ready"/);
  assert.equal(marked(trace, 'rule'), `dnat to ${new Facts(apply).podIp}:8080`);
  assert.deepEqual(event(trace, 'binding').change!.fields, [{ path: 'spec.nodeName', after: 'n1' }]);
  assert.deepEqual(event(trace, 'ready').change!.fields[0], {
    path: 'status.phase',
    before: 'Pending',
    after: 'Running',
  });
  const times = trace.events.flatMap(({ ms }) => ms ?? []);
  assert.deepEqual([times.length, times], [15, times.toSorted((a, b) => a - b)]);
});

test('each event links to a step of the book', () => {
  assertNone(merge(apply).events, ({ step }) => !findStep(manifest, step));
});

for (const [name, lane, id] of [
  ['scheduler', 'Scheduler', 'binding'],
  ['kubelet', 'kubelet', 'kubelet'],
] as const) {
  const evidence = RECORDINGS[name];

  test(`with the ${name} stopped, the trace waits there and continues when it starts`, () => {
    const trace = merge(evidence);
    assert.equal(trace.outcome, 'responded');
    assert.deepEqual(chainOf(trace), CHAIN.toSpliced(CHAIN.indexOf(id), 0, `${id}-stopped`, `${id}-started`));
    assert.match(event(trace, `${id}-stopped`).evidence!.line, /inactive$/);
    assert.ok(event(trace, `${id}-started`).ms! < event(trace, id).ms!);
  });

  test(`if the ${name} never starts, the trace ends at it and says why`, () => {
    const lines = evidence.lines.slice(
      0,
      evidence.lines.findIndex(({ source }) => source === 'systemd'),
    );
    const trace = merge(withLines(lines, evidence));
    const last = trace.events.at(-1)!;
    assert.deepEqual([trace.outcome, last.kind, last.lane, last.ms], ['halted', 'halted', lane, undefined]);
    assert.match(last.text, /isn’t running/);
    const running = merge({ ...evidence, lines, hasEnded: false });
    assert.deepEqual([running.outcome, running.events.at(-1)!.kind], ['running', 'stopped']);
  });
}

test('a scheduler that is stopped on only one of three machines is no outage', () => {
  const others = ['n2', 'n3'].map(
    machine => ({ source: 'unit', machine, text: 'kube-scheduler.service: active' }) as const,
  );
  const { scheduler } = RECORDINGS;
  const trace = merge({ ...scheduler, control: ['n1', 'n2', 'n3'], lines: [...scheduler.lines, ...others] });
  assert.deepEqual(chainOf(trace), CHAIN);
});

test('a container that crashes ends the trace with the crash, and not with the failed probe', () => {
  const trace = merge(evidenceSchema.parse(crashing));
  assert.deepEqual(chainOf(trace).slice(-2), ['container', 'ready-halted']);
  assert.match(trace.events.at(-1)!.text, /Back-off restarting failed container web/);
});

test('without the audit log and the journal, the watches prove the events, which get no time', () => {
  const trace = merge(without(({ source }) => ['audit', 'containerd', 'etcd', 'route'].includes(source)));
  assert.deepEqual(
    [trace.outcome, trace.headline, chainOf(trace)],
    ['responded', 'The pod responded.', CHAIN],
  );
  for (const id of ['stored', 'binding', 'kubelet', 'network', 'container', 'ready'])
    assert.deepEqual(
      [event(trace, id).evidence!.source, event(trace, id).ms],
      ['a watch of the API', undefined],
      id,
    );
  assert.equal(event(trace, 'authentication').kind, 'explained');
  assert.match(event(trace, 'authentication').text, /found no line/);
});

test('only a response with the name of the pod counts', () => {
  const answers = ['HTTP/1.1 200 OK\r\n\r\nanother-pod', 'curl: (7) Failed to connect'];
  for (const text of answers) {
    const trace = merge(
      withLines(apply.lines.map(line => (line.source === 'curl' ? { ...line, text } : line))),
    );
    assert.deepEqual([trace.outcome, trace.events.at(-1)!.id], ['halted', 'response-halted']);
    assert.equal(trace.events.at(-1)!.evidence!.line, text.replaceAll('\r', ''));
  }
});

test("kube-proxy is blamed for a missing rule, unless its node couldn't be observed", () => {
  const { lines } = without(({ source }) => source === 'nft' || source === 'curl');
  assert.equal(merge(withLines(lines)).events.at(-1)!.title, 'The trace ends at kube-proxy');
  const blind = merge(
    withLines([...lines, { source: 'blind', machine: 'n1', text: 'Connection timed out' }]),
  );
  assert.equal(blind.events.at(-1)!.title, 'The evidence ends here');
  assert.deepEqual(blind.notes, ['Evidence from n1 is missing: Connection timed out']);
});

test('a second clock is named, and its effect stays behind the cause', () => {
  const isBinding = ({ source, text }: Line) =>
    source === 'audit' && text.includes('"subresource":"binding"');
  const early = (text: string) =>
    text.replace(/(?<="requestReceivedTimestamp":")[^"]+/, time =>
      new Date(Date.parse(time) - 60_000).toISOString(),
    );
  const trace = merge(
    withLines(
      apply.lines.map(line => (isBinding(line) ? { ...line, machine: 'n2', text: early(line.text) } : line)),
    ),
  );
  assert.deepEqual(chainOf(trace), CHAIN);
  assert.match(trace.notes.join('\n'), /clocks of n1 and n2.*\nThese clocks put an effect before its cause/);
});

test('lines about Secrets, tokens, other namespaces, and other pods are not kept', () => {
  const { text } = apply.lines.find(({ source }) => source === 'audit')!;
  const foreign: Line[] = [
    { source: 'audit', text: text.replace('"resource":"deployments"', '"resource":"secrets"') },
    {
      source: 'audit',
      text: text.replace('"resource":"deployments"', '"resource":"serviceaccounts","subresource":"token"'),
    },
    { source: 'audit', text: text.replaceAll(apply.namespace, 'bank') },
    { source: 'route', machine: 'n1', text: '10.244.9.9 dev veth0 scope host' },
  ];
  const evidence = withLines([...foreign, ...apply.lines]);
  assert.deepEqual(new Facts(evidence).own(), apply);
  assert.deepEqual(merge(evidence), merge(apply));
});

test('malformed lines are counted, and their text is not kept', () => {
  const broken: Line[] = [
    { source: 'audit', text: '{"kind":"Event","verb":"crea' },
    { source: 'watch', text: '{"type":"ERROR","object":{"kind":"Status"}}' },
    { source: 'watch', text: 'null' },
  ];
  const kept = new Facts(withLines([...broken, ...apply.lines])).own();
  assert.deepEqual(
    kept.lines.slice(0, 3).map(({ text }) => text),
    ['', '', ''],
  );
  assert.deepEqual(merge(kept), { ...merge(apply), notes: ['The trace couldn’t read 3 lines of evidence.'] });
});

test('whatever lines are lost, cut off, or garbled, causes come first and nothing is invented', () => {
  const { random } = seeded(93);
  const damage = (line: Line): Line[] => {
    const at = Math.floor(random() * line.text.length);
    const [head, tail] = [line.text.slice(0, at), line.text.slice(at)];
    return random() < 0.4 ? [] : [{ ...line, text: random() < 0.5 ? head : `${head}\x1b[2J\u202e${tail}` }];
  };
  for (let round = 0; round < 150; round++) {
    const recording = Object.values(RECORDINGS)[round % 3]!;
    const share = random() ** 2;
    const lines = recording.lines.flatMap(line => (random() < share ? damage(line) : [line]));
    const { events, outcome } = merge(withLines(lines, recording));
    const ids = events.map(({ id }) => id);
    for (const [at, { id, after, kind, ms, evidence }] of events.entries()) {
      assert.ok(ids.indexOf(after ?? '') < at, `round ${round}: ${id}`);
      assert.ok(evidence || (ms === undefined && kind !== 'observed'), `round ${round}: ${id}`);
      assert.doesNotMatch(evidence?.line ?? '', /(?!\n)[\p{Cc}\p{Cf}]/u);
    }
    assert.ok(!JSON.stringify(events).includes('undefined'), `round ${round}`);
    assert.equal(events.at(-1)!.kind, outcome === 'responded' ? 'observed' : 'halted', `round ${round}`);
    assert.equal(outcome === 'responded', ids.includes('response'), `round ${round}`);
  }
});
