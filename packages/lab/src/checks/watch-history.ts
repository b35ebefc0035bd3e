import { type ApiObject, objectKey, type Resource, StatusError } from '@wherry/api';
import { type ApiClient, type ListOptions, type WatchEvent, withTimeout } from '@wherry/client';
import type { Clock } from '@wherry/daemon';

/** A watch event and the time it was received. */
export interface ObservedEvent<T> {
  readonly type: WatchEvent<T>['type'];
  readonly revision: bigint;
  readonly key: string;
  readonly object: T;
  readonly atMs: number;
  /** The event comes from a list, not from the watch. */
  readonly isListed?: true;
}

export interface WatchScope {
  readonly namespace: string;
  readonly labelSelector: string;
  /** The watcher hangs up after this many events and resumes a little later, so that it is served from the history. */
  readonly eventsPerWatch: number;
}

/** Called when a watch ends or cannot begin, unless the watcher itself has ended it. */
export type OnBreak = (isExpired: boolean) => void;

interface Period {
  readonly after: bigint;
  readonly until: bigint;
}

const RETRY_MS = 100;
const LIST_MS_MAX = 30_000;

/** Drops events that came out of order. They violate `ordered-watch`, and say nothing about the objects themselves. */
export function withoutReplays<T>(events: readonly ObservedEvent<T>[]): readonly ObservedEvent<T>[] {
  let newest = 0n;
  const kept: ObservedEvent<T>[] = [];
  for (const event of events) {
    const isNew = event.revision > newest;
    if (isNew) {
      newest = event.revision;
    }
    if (isNew || event.isListed) {
      kept.push(event);
    }
  }
  return kept;
}

/** Records every event of one watch on a resource, resuming from the last revision whenever the stream breaks. */
export class WatchHistory<T extends ApiObject> {
  readonly events: ObservedEvent<T>[] = [];
  /** How often the stream broke and was resumed. */
  resumed = 0;
  readonly problems: string[] = [];
  readonly name: string;
  readonly #client: ApiClient;
  readonly #resource: Resource<T>;
  readonly #clock: Clock;
  readonly #mayExpire: boolean;
  readonly #onBreak: OnBreak | undefined;
  readonly #scope: Partial<WatchScope>;
  /** The periods before the latest list. */
  readonly #earlier: Period[] = [];
  readonly #stop = new AbortController();
  /** The resourceVersion of each object that exists, as far as this watcher knows. */
  readonly #known = new Map<string, string>();
  #revision = 0n;
  #firstRevision = 0n;
  #listRevision = 0n;
  #done: Promise<void> | undefined;

  /**
   * @param name identifies the watcher in reports, for example by its API server
   * @param mayExpire allows 410 Gone followed by a relist; the revision must still never decrease
   */
  constructor(
    name: string,
    client: ApiClient,
    resource: Resource<T>,
    clock: Clock,
    mayExpire = false,
    scope?: WatchScope,
    onBreak?: OnBreak,
  ) {
    this.#onBreak = onBreak;
    this.#scope = scope ?? {};
    this.#mayExpire = mayExpire;
    this.name = name;
    this.#client = client;
    this.#resource = resource;
    this.#clock = clock;
  }

  /** Revision up to which this watcher has seen everything. */
  get revision(): bigint {
    return this.#revision;
  }

  /** Revision of the initial list. */
  get firstRevision(): bigint {
    return this.#firstRevision;
  }

  /** The ranges of revisions in which it must have received every change: from each list on. */
  get periods(): readonly Period[] {
    return [...this.#earlier, { after: this.#listRevision, until: this.#revision }];
  }

  /** Whether the watch's API server answers a consistent list, and so is able to send all changes. */
  isServed(): Promise<boolean> {
    return this.#fetch().then(
      () => true,
      () => false,
    );
  }

  #fetch(at: ListOptions = {}) {
    const { eventsPerWatch: _, ...selection } = this.#scope;
    return withTimeout(this.#clock, LIST_MS_MAX, (signal) =>
      this.#client.list(this.#resource, { ...selection, ...at, signal }),
    );
  }

  async start(): Promise<void> {
    await this.#list();
    this.#firstRevision = this.#revision;
    this.#done = this.#follow();
  }

  async #list(): Promise<void> {
    const { items, metadata } = await this.#fetch();
    const revision = BigInt(metadata?.resourceVersion ?? '0');
    if (revision < this.#revision) {
      this.problems.push(`${this.name}: a list at ${revision} came after ${this.#revision}`);
    }
    this.#earlier.push({ after: this.#listRevision, until: this.#revision });
    this.#listRevision = revision;
    this.#revision = revision;
    // The deletions that a relist has skipped.
    const listed = new Set(items.map(({ metadata }) => metadata.uid));
    for (const { type, object } of new Map(this.events.map((event) => [event.key, event])).values()) {
      if (type !== 'DELETED' && !listed.has(object.metadata?.uid ?? '')) {
        this.#record('DELETED', object, revision, true);
      }
    }
    this.#known.clear();
    for (const object of items) {
      this.#record('ADDED', object, BigInt(object.metadata?.resourceVersion ?? '0'), true);
    }
  }

  async stop(): Promise<void> {
    this.#stop.abort();
    await this.#done;
  }

  /**
   * Call after `stop`. Compares what the watcher knows with a list at its last revision.
   * @returns the objects whose last change it missed
   * @throws the list's error, such as 410 for a compacted revision
   */
  async missed(): Promise<readonly string[]> {
    const { items } = await this.#fetch({ resourceVersion: String(this.#revision), resourceVersionMatch: 'Exact' });
    const listed = new Map(items.map((object) => [objectKey(object), object.metadata.resourceVersion]));
    const state = (version: string | undefined): string => (version === undefined ? 'absent' : `at ${version}`);
    return [...new Set([...listed.keys(), ...this.#known.keys()])]
      .filter((key) => listed.get(key) !== this.#known.get(key))
      .map(
        (key) =>
          `${this.name} has ${key} ${state(this.#known.get(key))}; a list at ${this.#revision} has it ${state(listed.get(key))}`,
      );
  }

  async #follow(): Promise<void> {
    while (!this.#stop.signal.aborted) {
      try {
        await this.#watch();
      } catch (error) {
        const isExpired = error instanceof StatusError && error.code === 410;
        if (!this.#stop.signal.aborted) {
          this.#onBreak?.(isExpired);
        }
        if (isExpired) {
          await this.#expired(error.message);
        }
      }
      this.resumed += 1;
      await this.#clock.sleep(RETRY_MS);
    }
  }

  async #watch(): Promise<void> {
    const { eventsPerWatch, ...selection } = this.#scope;
    const events = this.#client.watch(this.#resource, {
      ...selection,
      skipsManagedFields: true,
      resourceVersion: String(this.#revision),
      allowWatchBookmarks: true,
      signal: this.#stop.signal,
    });
    let count = 0;
    for await (const { type, object } of events) {
      this.#onEvent(type, object);
      count++;
      if (count === eventsPerWatch) {
        return;
      }
    }
    if (!this.#stop.signal.aborted) {
      this.#onBreak?.(false);
    }
  }

  async #expired(message: string): Promise<void> {
    // If the relist fails, the next watch gets 410 again and retries it.
    if (this.#mayExpire) {
      await this.#list().catch(() => undefined);
    } else {
      this.problems.push(`${this.name}: ${this.#resource.resource} expired at ${this.#revision}: ${message}`);
    }
  }

  #onEvent(type: WatchEvent<T>['type'], object: T): void {
    const revision = BigInt(object.metadata?.resourceVersion ?? '0');
    if (revision < this.#revision || (type !== 'BOOKMARK' && revision === this.#revision)) {
      this.problems.push(`${this.name}: ${type} at ${revision} came after ${this.#revision}`);
    }
    this.#revision = revision;
    if (type !== 'BOOKMARK') {
      this.#record(type, object, revision);
    }
  }

  #record(type: WatchEvent<T>['type'], object: T, revision: bigint, isListed?: true): void {
    const { namespace = '', name = '' } = object.metadata ?? {};
    this.events.push({
      type,
      revision,
      key: `${namespace}/${name}`,
      object,
      atMs: this.#clock.now(),
      ...(isListed && { isListed }),
    });
    if (type === 'DELETED') {
      this.#known.delete(objectKey(object));
    } else {
      this.#known.set(objectKey(object), String(revision));
    }
  }
}

/** What a watcher has received, and the revisions in which that must be every change. */
export type Watched = Pick<WatchHistory<ApiObject>, 'name' | 'events' | 'periods'>;

export const covers = ({ periods }: Watched, revision: bigint): boolean =>
  periods.some(({ after, until }) => revision > after && revision <= until);

/** Compares two watchers of one resource over the revisions that both have covered. */
export function differences(left: Watched, right: Watched): readonly string[] {
  const describe = ({ events }: Watched): readonly string[] =>
    events
      .filter(({ revision, isListed }) => !isListed && covers(left, revision) && covers(right, revision))
      .map(({ type, revision, key }) => `${type} ${key} at ${revision}`);
  const first = describe(left);
  const second = describe(right);
  const at = first.findIndex((line, index) => line !== second[index]);
  if (at === -1 && first.length === second.length) {
    return [];
  }
  const position = at === -1 ? first.length : at;
  return [
    `${left.name} and ${right.name} differ: "${first[position] ?? 'nothing'}" against "${second[position] ?? 'nothing'}"`,
  ];
}
