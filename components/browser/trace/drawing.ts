/** The picture of a trace: a lane for each component, and a column for each event. The build draws it, too. */
import type { Lane, TraceEvent } from '../../../cluster/services/messages.ts';

export interface Shape {
  tag: string;
  attributes: Record<string, string | number>;
  children: (Shape | string)[];
}

const GROUPS: { name: string; lanes: Lane[] }[] = [
  { name: '', lanes: ['You'] },
  { name: 'Control plane', lanes: ['etcd', 'API server', 'Controllers', 'Scheduler'] },
  { name: 'Node', lanes: ['kubelet', 'containerd', 'kube-proxy', 'CoreDNS', 'Your pod'] },
];
const LANES = GROUPS.flatMap(({ lanes }) => lanes);
/** The height of a lane, in pixels. Horizontal positions are percentages, so the picture fits any width. */
const ROW = 26;
/** A trace that is still running leaves room for the usual number of events. */
const LEAST_COLUMNS = 20;

const shape = (
  tag: string,
  attributes: Shape['attributes'],
  ...children: (Shape | string | false | undefined)[]
): Shape => ({
  tag,
  attributes,
  children: children.filter(child => child !== false && child !== undefined),
});

const yOf = (lane: Lane) => (LANES.indexOf(lane) + 0.5) * ROW;

export const columnsOf = (events: TraceEvent[]): number => Math.max(LEAST_COLUMNS, events.length);

export function drawingOf(events: TraceEvent[]): Shape {
  const percent = (columns: number) => `${((100 * columns) / columnsOf(events)).toFixed(2)}%`;
  const groups = GROUPS.map(({ name, lanes }) =>
    shape(
      'div',
      { class: 'trace-group', style: `height: ${lanes.length * ROW}px` },
      shape('span', { class: 'trace-group-name' }, name),
      ...lanes.map(lane => shape('span', { 'data-lane': lane }, lane)),
    ),
  );
  const lines = LANES.map(lane =>
    shape('line', {
      class: 'trace-lane',
      'data-lane': lane,
      x1: 0,
      x2: '100%',
      y1: yOf(lane),
      y2: yOf(lane),
    }),
  );
  const svg = shape(
    'svg',
    { height: LANES.length * ROW },
    ...lines,
    ...events.flatMap(({ kind }, at) => (kind === 'stopped' ? outage(events, at, percent) : [])),
    ...events.flatMap((_, at) => watchLine(events, at, percent)),
    ...events.map((event, at) => column(event, at, percent)),
  );
  return shape('div', { class: 'trace-drawing', 'aria-hidden': 'true' }, ...groups, svg);
}

type Percent = (columns: number) => string;

/** Marks the lane from the left edge until its component starts again. */
function outage(events: TraceEvent[], at: number, percent: Percent): Shape {
  const { id, lane } = events[at]!;
  const started = events.findIndex(({ after }) => after === id);
  const x2 = started < 0 ? '100%' : percent(started + 0.5);
  return shape('line', { class: 'trace-outage', x1: 0, x2, y1: yOf(lane), y2: yOf(lane) });
}

/** From the API server, once it has the cause, to the component that notices. */
function watchLine(events: TraceEvent[], at: number, percent: Percent): Shape[] {
  const { id, lane, after, watched } = events[at]!;
  const cause = events.findIndex(event => event.id === after);
  const restart = events.findIndex(event => event.id === `${id}-started`);
  if (!watched || cause < 0) return [];
  const from = Math.max(cause, restart);
  const ends = { x1: percent(from + 0.5), y1: yOf('API server'), x2: percent(at + 0.5), y2: yOf(lane) };
  return [shape('line', { class: 'trace-watch', 'data-at': at, ...ends })];
}

function column({ kind, lane, to }: TraceEvent, at: number, percent: Percent): Shape {
  const dot = shape(
    'g',
    { class: 'trace-dot' },
    kind === 'stopped' || kind === 'halted'
      ? shape('rect', { x: -9, y: -9, width: 18, height: 18, rx: 2 })
      : shape('circle', { r: 9.5 }),
    shape('text', { dy: '0.35em' }, String(at + 1)),
  );
  return shape(
    'g',
    { class: 'trace-column', 'data-at': at, 'data-kind': kind },
    shape('rect', { class: 'trace-target', x: percent(at), width: percent(1), height: '100%' }),
    shape('svg', { x: percent(at + 0.5), y: yOf(lane) }, to && arrow(yOf(to) - yOf(lane)), dot),
  );
}

function arrow(length: number): Shape {
  const neck = length - 7 * Math.sign(length);
  return shape(
    'g',
    { class: 'trace-arrow' },
    shape('path', { d: `M0 0V${neck}` }),
    shape('path', { d: `M-3.5 ${neck}H3.5L0 ${length}Z` }),
  );
}
