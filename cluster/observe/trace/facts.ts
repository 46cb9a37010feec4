/** Answers questions about the evidence. A line that is malformed, or isn't about the trace's objects, answers none. */
import { z } from 'zod';
import { parseJson } from '../../../base/parse-json.ts';
import type { Evidence, Line } from './evidence.ts';
import { NAME } from './workload.ts';

/** Only these are kept from the audit log, so no line about a Secret or a token is. */
const WRITES = [
  'create deployments',
  'create services',
  'create replicasets',
  'create pods',
  'create pods/binding',
  'patch pods/status',
  'create endpointslices',
  'update endpointslices',
];

const auditEntry = z.object({
  verb: z.string(),
  requestReceivedTimestamp: z.iso.datetime(),
  objectRef: z.object({
    resource: z.string(),
    namespace: z.string().optional(),
    name: z.string().optional(),
    subresource: z.string().optional(),
  }),
  responseStatus: z.object({ code: z.number() }).optional(),
  requestObject: z.unknown().optional(),
});

const watchEntry = z.object({
  type: z.enum(['ADDED', 'MODIFIED', 'DELETED']),
  object: z.looseObject({
    kind: z.string(),
    metadata: z.looseObject({ name: z.string(), namespace: z.string(), resourceVersion: z.string() }),
  }),
});

export type ApiObject = z.infer<typeof watchEntry>['object'];
export type Write = z.infer<typeof auditEntry> & { kind: string; line: Line };

/** An object as a watch reported it. */
export interface Version {
  object: ApiObject;
  line: Line;
}

/** The value at a path such as `endpoints.0.addresses.0`. In a list, a word selects by `type`: `conditions.Ready`. */
export function valueAt(object: unknown, path: string): string | undefined {
  let value = object;
  for (const key of path.split('.')) {
    if (Array.isArray(value) && !/^\d/.test(key)) value = value.find(item => item?.type === key);
    else value = (value as Record<string, unknown> | null | undefined)?.[key];
  }
  if (value === undefined || value === null) return undefined;
  return typeof value === 'object' ? JSON.stringify(value) : String(value);
}

export const READY = 'status.conditions.Ready.status';

export class Facts {
  readonly evidence: Evidence;
  /** The pod that the timeline follows: the first that became ready, or else the newest. */
  readonly pod: string | undefined;
  readonly node: string | undefined;
  readonly podIp: string | undefined;
  readonly clusterIp: string | undefined;
  readonly malformed: Line[] = [];
  readonly #writes: Write[] = [];
  readonly #versions: Version[] = [];

  constructor(evidence: Evidence) {
    this.evidence = evidence;
    for (const line of this.lines('audit')) this.#readAudit(line);
    for (const line of this.lines('watch')) this.#readWatch(line);
    this.#writes.sort((a, b) => a.line.at! - b.line.at!);
    const pods = this.#versions.map(({ object }) => object).filter(({ kind }) => kind === 'Pod');
    this.pod = (pods.find(pod => valueAt(pod, READY) === 'True') ?? pods.at(-1))?.metadata.name;
    this.node = this.value('Pod', 'spec.nodeName');
    this.podIp = this.value('Pod', 'status.podIP');
    this.clusterIp = this.value('Service', 'spec.clusterIP');
  }

  lines(source: Line['source']): Line[] {
    return this.evidence.lines.filter(line => line.source === source);
  }

  /** The first line from the pod's node that has all these words. */
  onNode(source: Line['source'], ...words: (string | undefined)[]): Line | undefined {
    return this.lines(source).find(
      ({ machine, text }) => machine === this.node && words.every(word => word && text.includes(word)),
    );
  }

  /** The first successful request of this kind, such as `create pods/binding`. */
  write(wanted: string, fits: (request: unknown) => boolean = () => true): Write | undefined {
    return this.#writes.find(({ kind, objectRef: { resource, name }, requestObject }) => {
      const isOtherPod = resource === 'pods' && name && this.pod && name !== this.pod;
      return kind === wanted && !isOtherPod && fits(requestObject);
    });
  }

  versions(kind: string): Version[] {
    return this.#versions.filter(
      ({ object }) => object.kind === kind && (kind !== 'Pod' || object.metadata.name === this.pod),
    );
  }

  /** The first version that has a value at this path, or exactly this one. */
  version(kind: string, path = 'kind', wanted?: string): Version | undefined {
    return this.versions(kind).find(({ object }) => {
      const value = valueAt(object, path);
      return wanted === undefined ? value !== undefined : value === wanted;
    });
  }

  value(kind: string, path: string): string | undefined {
    return valueAt(this.version(kind, path)?.object, path);
  }

  /** Events, without those about another pod. */
  events(path: 'reason' | 'type', wanted: string): Version[] {
    return this.versions('Event').filter(
      ({ object }) =>
        valueAt(object, path) === wanted &&
        (valueAt(object, 'involvedObject.kind') !== 'Pod' ||
          valueAt(object, 'involvedObject.name') === this.pod),
    );
  }

  /** The evidence without the lines about other things, such as the routes of other pods. */
  own(): Evidence {
    const writes = new Set(this.#writes.map(({ line }) => line.text));
    const isOwn = (line: Line) => {
      if (line.source === 'audit') return writes.has(line.text);
      return line.source !== 'route' || line.text.startsWith(`${this.podIp} `);
    };
    // An unreadable line could be about anything, so only the fact of it is kept.
    const lines = this.evidence.lines.flatMap(line =>
      this.malformed.includes(line) ? { ...line, text: '' } : isOwn(line) ? line : [],
    );
    return { ...this.evidence, lines };
  }

  #readAudit(line: Line): void {
    const { data } = auditEntry.safeParse(parseJson(line.text));
    if (!data) return void this.malformed.push(line);
    const { verb, objectRef, responseStatus, requestReceivedTimestamp } = data;
    const kind = `${verb} ${objectRef.resource}${objectRef.subresource ? `/${objectRef.subresource}` : ''}`;
    const isOurs =
      objectRef.namespace === this.evidence.namespace && (objectRef.name ?? NAME).startsWith(NAME);
    if (isOurs && WRITES.includes(kind) && (responseStatus?.code ?? 500) < 300)
      this.#writes.push({ ...data, kind, line: { ...line, at: millisecondsOf(requestReceivedTimestamp) } });
  }

  #readWatch(line: Line): void {
    const { data } = watchEntry.safeParse(parseJson(line.text));
    if (!data) return void this.malformed.push(line);
    if (data.object.metadata.namespace === this.evidence.namespace)
      this.#versions.push({ object: data.object, line });
  }
}

/** `Date.parse` drops the microseconds, which can decide the order. */
const millisecondsOf = (time: string): number =>
  Date.parse(time) + Number(`0.${/\.\d{3}(\d+)/.exec(time)?.[1] ?? 0}`);
