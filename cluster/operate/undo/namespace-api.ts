/** Reads and creates the objects of one namespace. Every method is safe to repeat. */
import { setTimeout as sleep } from 'node:timers/promises';
import { KfsError } from '../../../base/errors.ts';
import { asList, getAll, type Kubectl, named } from '../../kubernetes/kubectl.ts';
import {
  isUnfinished,
  type KubeObject,
  keyOf,
  MANAGER,
  managersOf,
  objectSchema,
  ownersOf,
  readinessOf,
  statusOf,
  typeOf,
  withNewAddress,
} from './objects.ts';

export interface Session {
  kubectl: Kubectl;
  tell(line: string): void;
  signal: AbortSignal;
}

const POLL_MS = 3000;

export class NamespaceApi {
  readonly name: string;
  readonly session: Session;

  constructor(name: string, session: Session) {
    this.name = name;
    this.session = session;
  }

  readonly kubectl: Kubectl = (words, input) => {
    this.session.signal.throwIfAborted();
    return this.session.kubectl([...words, `--namespace=${this.name}`], input);
  };

  list(...words: string[]): Promise<KubeObject[]> {
    return getAll(this.kubectl, objectSchema, ...words, '--show-managed-fields');
  }

  async find(type: string, name: string): Promise<KubeObject | undefined> {
    return (await this.list(type, named(name)))[0];
  }

  async assertExists(): Promise<void> {
    if (await this.find('Namespace', this.name)) return;
    throw new KfsError('refused', `there is no namespace ${this.name}`, {
      next: `if you have deleted it: kfs restore namespace ${this.name}`,
    });
  }

  /** Today's objects of the same types as these, by `keyOf`. */
  async like(objects: KubeObject[]): Promise<Map<string, KubeObject>> {
    const types = [...new Set(objects.map(typeOf))];
    const found = types.length > 0 ? await this.list(types.join(',')) : [];
    return new Map(found.map(object => [keyOf(object), object]));
  }

  async patch(key: string, patch: object, ...words: string[]): Promise<void> {
    const options = ['--type=merge', `--field-manager=${MANAGER}`, `--patch=${JSON.stringify(patch)}`];
    await this.kubectl(['patch', key, ...options, ...words]);
  }

  /** The objects come from an API server, so kubectl needn't download the whole schema to validate them. */
  async create(...objects: KubeObject[]): Promise<void> {
    const options = [`--field-manager=${MANAGER}`, '--validate=false', '--filename=-'];
    await this.kubectl(['create', ...options], asList(objects));
  }

  /** Resolves with a line for each object that the API server refuses. */
  async createMissing(objects: KubeObject[]): Promise<string[]> {
    const missing = async () => {
      const present = await this.like(objects);
      return objects.filter(object => !present.has(keyOf(object)));
    };
    const refusal = (...some: KubeObject[]) =>
      this.create(...some).then(
        () => '',
        (error: Error) => error.message,
      );
    const all = await missing();
    if (all.length === 0 || !(await refusal(...all))) return [];
    const problems: string[] = [];
    for (const object of await missing()) {
      let why = await refusal(object);
      if (typeOf(object) === 'Service' && why.includes('failed to allocate IP'))
        why = await refusal(withNewAddress(object));
      if (why && !why.includes('already exists')) problems.push(`${keyOf(object)}: ${why}`);
    }
    return problems;
  }

  /** Gives the objects that `create` has made their owners and field managers back. */
  async finish(former: KubeObject[]): Promise<void> {
    const present = await this.like(former);
    for (const object of former) {
      const key = keyOf(object);
      const now = present.get(key);
      if (!now || !isUnfinished(now)) continue;
      const ownerReferences = ownersOf(object, present);
      const isOrphan = ownerReferences.length > 0 && !now.metadata.ownerReferences;
      const status = statusOf(object);
      if (status && !now.status?.history) await this.patch(key, { status }, '--subresource=status');
      if (isOrphan) await this.patch(key, { metadata: { ownerReferences } });
      const managedFields = managersOf(object);
      if (managedFields.length > 0) await this.patch(key, { metadata: { managedFields } });
    }
  }

  /** Asks until nothing is left to wait for, and resolves with what is left when the time is over. */
  async waitFor(minutes: number, pending: () => Promise<string[]>): Promise<string[]> {
    const { signal, tell } = this.session;
    for (let told = '', end = Date.now() + minutes * 60_000; ; await sleep(POLL_MS, 0, { signal })) {
      const left = await pending();
      if (left.length === 0 || Date.now() > end) return left;
      if (told !== left.join(', ')) tell(`waiting for ${left.join(', ')}`);
      told = left.join(', ');
    }
  }

  async waitOrFail(next: string, pending: () => Promise<string[]>): Promise<void> {
    const left = await this.waitFor(5, pending);
    if (left.length > 0)
      throw new KfsError('step-failed', `waited five minutes for ${left.join(', ')}`, { next });
  }

  /** Resolves with those that haven't started. */
  waitUntilReady(objects: KubeObject[], minutes = 15): Promise<string[]> {
    const starting = objects.filter(readinessOf);
    return this.waitFor(minutes, async () => {
      const present = await this.like(starting);
      return starting.map(keyOf).flatMap(key => {
        const now = present.get(key);
        const [ready, desired] = now ? readinessOf(now)! : [0, 1];
        return ready < desired ? [`${key} (${ready} of ${desired} ready)`] : [];
      });
    });
  }
}
