import { type ApiObject, objectKey, parseGroupVersion, type Resource } from '@wherry/api';
import { getOrInsert, omit } from '@wherry/formats';
import type { StoreWrite } from '../../cluster/internals.ts';

/** One write of an object. */
export interface Write<T extends ApiObject = ApiObject> {
  readonly revision: number;
  readonly atMs: number;
  /** Such as `/registry/pods/default/web`. */
  readonly storeKey: string;
  /** See `kindOf`. */
  readonly kind: string;
  /** `namespace/name`, or the name. */
  readonly key: string;
  /** Undefined if the write created the object, as `after` is if it removed it. */
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/** The objects at one revision. */
export interface State {
  list<T extends ApiObject>(resource: Resource<T>): readonly T[];
  get<T extends ApiObject>(resource: Resource<T>, key: string): T | undefined;
  /** Returns the objects of all kinds. */
  all(): readonly ApiObject[];
}

interface KindHistory {
  readonly writes: Write[];
  readonly byKey: Map<string, Write[]>;
}

/** The kind with its group, such as `Deployment.apps`, of a resource, an object or an owner reference. */
export function kindOf(named: Pick<Resource, 'group' | 'kind'> | Pick<ApiObject, 'apiVersion' | 'kind'>): string {
  const group = 'group' in named ? named.group : parseGroupVersion(named.apiVersion ?? '')?.group;
  return group ? `${named.kind}.${group}` : `${named.kind}`;
}

/** Every version of every object, from one revision on. Events are left out, because no decision depends on them. */
export class StoreHistory {
  readonly firstRevision: number;
  /** The revision of the latest write. */
  revision: number;
  /** The writes are in revision order. They begin with the objects that existed at `firstRevision`. */
  readonly writes: Write[] = [];
  readonly #kinds = new Map<string, KindHistory>();
  readonly #latest = new Map<string, ApiObject>();

  /** @param existing all that the store has at that revision */
  constructor(revision: number, existing: readonly StoreWrite[], nowMs: number) {
    for (const write of existing.toSorted((left, right) => left.revision - right.revision)) {
      this.add(write, nowMs);
    }
    this.firstRevision = revision;
    this.revision = revision;
  }

  add({ key: storeKey, value, revision }: StoreWrite, atMs: number): void {
    this.revision = revision;
    const before = this.#latest.get(storeKey);
    const after = value === undefined || storeKey.startsWith('/registry/events/') ? undefined : parseObject(value);
    const object = after ?? before;
    if (object === undefined) {
      return;
    }
    if (after === undefined) {
      this.#latest.delete(storeKey);
    } else {
      this.#latest.set(storeKey, after);
    }
    const write = { revision, atMs, storeKey, kind: kindOf(object), key: objectKey(object), before, after };
    const ofKind = getOrInsert(this.#kinds, write.kind, () => ({ writes: [], byKey: new Map() }));
    this.writes.push(write);
    ofKind.writes.push(write);
    getOrInsert(ofKind.byKey, write.key, () => []).push(write);
  }

  get kinds(): readonly string[] {
    return [...this.#kinds.keys()];
  }

  /** The keys of all objects of a kind that have ever existed. */
  keys(kind: string): readonly string[] {
    return [...(this.#kinds.get(kind)?.byKey.keys() ?? [])];
  }

  /** All writes under one name, also those of earlier objects of that name. */
  writesOf<T extends ApiObject>(kind: string, key: string): readonly Write<T>[] {
    return (this.#kinds.get(kind)?.byKey.get(key) ?? []) as Write<T>[];
  }

  /** The last write under one name up to a revision. */
  writeAt<T extends ApiObject>(kind: string, key: string, revision = this.revision): Write<T> | undefined {
    const writes = this.writesOf<T>(kind, key);
    return writes[countUpTo(writes, 'revision', revision) - 1];
  }

  /**
   * The writes after one revision, up to another.
   * @param kind undefined for all kinds
   */
  between<T extends ApiObject>(kind: string | undefined, after: number, until = this.revision): readonly Write<T>[] {
    const writes = kind === undefined ? this.writes : (this.#kinds.get(kind)?.writes ?? []);
    return writes.slice(countUpTo(writes, 'revision', after), countUpTo(writes, 'revision', until)) as Write<T>[];
  }

  /** The store's revision at a time. */
  revisionAt(atMs: number): number {
    const last = this.writes[countUpTo(this.writes, 'atMs', atMs) - 1];
    return Math.max(this.firstRevision, last?.revision ?? 0);
  }

  stateAt(revision = this.revision): State {
    const lists = new Map<string, readonly ApiObject[]>();
    const get = (kind: string, key: string) => this.writeAt(kind, key, revision)?.after;
    const list = (kind: string) =>
      getOrInsert(lists, kind, () => this.keys(kind).flatMap((key) => get(kind, key) ?? []));
    return {
      list: <T extends ApiObject>(resource: Resource<T>) => list(kindOf(resource)) as readonly T[],
      get: <T extends ApiObject>(resource: Resource<T>, key: string) => get(kindOf(resource), key) as T | undefined,
      all: () => this.kinds.flatMap(list),
    };
  }
}

/** How many items of a sorted list have at most this value in a field. */
export function countUpTo<Field extends string>(
  sorted: readonly Readonly<Record<Field, number>>[],
  field: Field,
  most: number,
): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((sorted[middle]?.[field] ?? 0) <= most) {
      low = middle + 1;
    } else {
      high = middle;
    }
  }
  return low;
}

const OPENING_BRACE = 0x7b;

/** @returns undefined for the values that are no objects of the API, such as the record of the last compaction */
function parseObject(value: Buffer): ApiObject | undefined {
  if (value[0] !== OPENING_BRACE) {
    return undefined;
  }
  const object = JSON.parse(String(value)) as ApiObject;
  if (object.kind === undefined || !object.metadata?.name) {
    return undefined;
  }
  return { ...object, metadata: omit(object.metadata, 'managedFields') };
}
