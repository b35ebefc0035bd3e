// The API server's copy of the store, from which it serves reads and watches.
//
// The problem. Every kubelet and controller watches, and lists again after an outage. The store would have to send each
// change thousands of times, and could not filter by label or node, since it knows only bytes.
//
// The idea. The server lists /registry/ once, and follows it with one watch. Each resource has a `ResourceCache` with
// its objects and its recent events, and a client's watch is a position in those. Start reading at `start` and
// `#follow`.
//
// The invariant. The caches are the store as it was at `revision`: they may be late, but never differ. A read that must
// be current therefore asks the store only for its revision, and waits until the caches have reached it (`fresh`).
//
// Without that wait, a client that changes to another API server can list the past:
// `wherry lab run apiserver-lags --simulate --bug list-from-stale-cache`.
//
// No stored value can stop the watch. One that cannot be read is recorded in its own cache: see unreadable-objects.ts.
//
// Upstream: k8s.io/apiserver/pkg/storage/cacher/cacher.go, which has one cacher and one watch for each resource.

import {
  type Clock,
  type FaultRegistry,
  type Logger,
  logWait,
  logWaitFromNow,
  pause,
  type Scope,
} from '@wherry/daemon';
import { rethrowBrokenInvariant } from '@wherry/formats';
import {
  isStorageError,
  type Storage,
  type StorageBatch,
  type StorageEvent,
  type StorageWatch,
  type StoredValue,
} from '../storage/storage.ts';
import type { Entry } from './entry.ts';
import { History } from './history.ts';
import { lagging } from './lagging.ts';
import type { Compression } from './packed-events.ts';
import { ProtobufMessages } from './protobuf-messages.ts';
import { RELIST_PAUSE, type Recovery, type RecoveryStep, WATCH_RETRIES } from './recovery.ts';
import { type CachedResource, ResourceCache } from './resource-cache.ts';
import type { Retention } from './retention.ts';
import { RevisionWaiters } from './revision-waiters.ts';
import type { SlowWatchers } from './slow-watchers.ts';
import { WatchProgress } from './watch-progress.ts';

/** Page size of the lists that fill the caches. */
const PAGE_KEYS = 2_000;
/** Watchers woken per event loop iteration, so that a fan-out to thousands does not stall other requests. */
const WATCHERS_PER_TURN = 200;
const RESTART_PAUSE_MS = 250;
/** How long a read of one object waits for the caches before it asks the store. */
const CURRENT_WAIT_MS_MAX = 250;
const SWEEP_MS = 10_000;
const CATCH_UP_MS = 5_000;
/** Events buffered for a resource while its cache is being filled. Beyond this, the fill starts over. */
const MISSED_MAX = 100_000;

export const REGISTRY_PREFIX = '/registry/';

/** The decisions in which a mitigation can differ from upstream. */
export interface CacheRules {
  /** A starting server fills its caches from this many revisions ago. With upstream's 0, older watches get 410. */
  readonly pastRevisions: number;
  /** A resource's watch is asked for its progress at most once in this time. */
  readonly progressPeriodMs: number;
  readonly recovery: Recovery;
  readonly slowWatchers: SlowWatchers;
  newRetention(): Retention;
}

export interface WatchCacheOptions {
  readonly rules: CacheRules;
  readonly storage: Storage;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly faults?: FaultRegistry | undefined;
  readonly compression?: Compression | undefined;
  /** Runs a function in the next turn of the event loop (setImmediate). */
  readonly defer: (fn: () => void) => void;
}

export class WatchCache {
  /** Shared by all resources, so that one limit applies. */
  readonly protobuf = new ProtobufMessages();
  readonly #options: WatchCacheOptions;
  readonly #byPrefix = new Map<string, ResourceCache>();
  readonly #waiters: RevisionWaiters;
  readonly #progress = new WeakMap<ResourceCache, WatchProgress>();
  readonly #touched = new Set<ResourceCache>();
  /** Events that arrived for caches that are being filled, by prefix. */
  readonly #missed = new Map<string, StorageEvent[]>();
  /** Caches to fill again after the next batch. */
  readonly #toRefill = new Set<ResourceCache>();
  readonly #reloadListeners: (() => void)[] = [];
  /** Counts the reloads of all caches. */
  #reloads = 0;
  /** Invariant: every event up to this revision is in the caches, so the watch on the store can resume after it. */
  #revision = 0;
  /** The store's revision at startup. Until the caches reach it they show the past, and reads wait. */
  #startRevision = Number.MAX_SAFE_INTEGER;
  /** A revision of the store for which a read has waited in vain. The caches lag until they reach it. */
  #overdueRevision = 0;
  /** Undefined until the first call of `start`. */
  #loadingSinceMs: number | undefined;
  #reinitializingSinceMs: number | undefined;
  #live = false;
  #watch: StorageWatch | undefined;

  constructor(options: WatchCacheOptions) {
    this.#options = options;
    this.#waiters = new RevisionWaiters(options.clock, () => this.#watch?.requestProgress());
  }

  add(resource: CachedResource): ResourceCache {
    if (this.#byPrefix.has(resource.prefix)) {
      throw new Error(`Two resources under ${resource.prefix}`);
    }
    const cache = this.#newCache(resource);
    this.#byPrefix.set(resource.prefix, cache);
    return cache;
  }

  #newCache(resource: CachedResource): ResourceCache {
    const { compression, rules } = this.#options;
    const newHistory = (startRevision: number) => new History(startRevision, rules.newRetention(), compression);
    return new ResourceCache(resource, this.#options, this.protobuf, newHistory);
  }

  get slowWatchers(): SlowWatchers {
    return this.#options.rules.slowWatchers;
  }

  /**
   * Fills one cache while the watch keeps running: for a new resource, or for one whose definition has changed. Readers
   * never see it partly filled.
   */
  async fill(resource: CachedResource, signal: AbortSignal): Promise<ResourceCache> {
    const { prefix } = resource;
    for (;;) {
      const reloads = this.#reloads;
      const missed: StorageEvent[] = [];
      this.#missed.set(prefix, missed);
      const { items, revision } = await this.#listReached(prefix, signal);
      if (reloads !== this.#reloads || missed.length > MISSED_MAX) {
        continue;
      }
      this.#missed.delete(prefix);
      const cache = this.#byPrefix.get(prefix) ?? this.#newCache(resource);
      // As upstream, the change of a CRD ends its watches without an error.
      cache.terminateWatchers();
      cache.reset(items, revision, resource);
      for (const event of missed) {
        cache.apply(event);
      }
      this.#byPrefix.set(prefix, cache);
      return cache;
    }
  }

  /** Lists a resource at a revision that the watch has reached. */
  async #listReached(prefix: string, signal: AbortSignal): Promise<{ items: StoredValue[]; revision: number }> {
    try {
      return await this.#list(prefix, this.#revision, signal);
    } catch (error) {
      if (!isStorageError(error, 'compacted')) {
        throw error;
      }
    }
    const newest = await this.#list(prefix, 0, signal);
    // No need to wait before the watch runs: the cache skips events that the list already includes.
    while (this.#live && !(await this.reached(newest.revision, CATCH_UP_MS))) {
      signal.throwIfAborted();
    }
    return newest;
  }

  /** Lists the readable objects from the store, for use during startup while the caches still show the past. */
  async listFromStore(cache: ResourceCache, signal: AbortSignal): Promise<readonly Entry[]> {
    const { items } = await this.#list(cache.resource.prefix, 0, signal);
    return cache.decodeReadable(items);
  }

  /** Has the caches of some prefixes filled from the store again, soon. Their watchers get 410. */
  refill(selects: (prefix: string) => boolean): void {
    for (const [prefix, cache] of this.#byPrefix) {
      if (selects(prefix)) {
        this.#toRefill.add(cache);
      }
    }
    this.#watch?.requestProgress();
  }

  /** Removes the cache of a resource that is no longer served. */
  drop(cache: ResourceCache): void {
    cache.terminateWatchers();
    cache.reset([], this.#revision);
    this.#byPrefix.delete(cache.resource.prefix);
  }

  get revision(): number {
    return this.#revision;
  }

  /** True while the watch on the store is running. */
  get live(): boolean {
    return this.#live;
  }

  /** False until the caches have been filled for the first time. */
  get hasLoaded(): boolean {
    return this.#includes(0);
  }

  /** How long the caches have been (re)initializing; undefined while they can serve. */
  get notReadyForMs(): number | undefined {
    const { clock } = this.#options;
    if (!this.hasLoaded) {
      return this.#loadingSinceMs === undefined ? 0 : clock.monotonicMs() - this.#loadingSinceMs;
    }
    return this.#reinitializingSinceMs === undefined ? undefined : clock.monotonicMs() - this.#reinitializingSinceMs;
  }

  /** Calls the listener whenever all caches have been filled anew, as after a restore of the store. */
  onReload(listener: () => void): void {
    this.#reloadListeners.push(listener);
  }

  /** Yields to the event loop during long work. */
  yieldToEventLoop(): Promise<void> {
    return new Promise((resolve) => this.#options.defer(resolve));
  }

  caches(): Iterable<ResourceCache> {
    return this.#byPrefix.values();
  }

  /**
   * Fills the caches, then follows the store until the scope closes. Resolves when the caches have caught up.
   * @param addMore runs before the watch starts, so that the caches that it fills get the same history
   */
  async start(scope: Scope, addMore?: () => Promise<void>): Promise<void> {
    this.#loadingSinceMs ??= this.#options.clock.monotonicMs();
    const current = await this.#options.storage.currentRevision(scope.signal);
    await this.#loadPast(current, scope.signal);
    await addMore?.();
    this.#startRevision = current;
    this.#wakeWaiters();
    scope.run('watch cache', (signal) => this.#follow(signal));
    scope.run('watch cache sweeper', (signal) => this.#sweep(signal));
    while (!(await this.reached(current, CATCH_UP_MS))) {
      scope.signal.throwIfAborted();
    }
  }

  async #sweep(signal: AbortSignal): Promise<void> {
    while (await pause(this.#options.clock, SWEEP_MS, signal)) {
      for (const cache of this.caches()) {
        cache.sweep();
      }
    }
  }

  async #loadPast(current: number, signal: AbortSignal): Promise<void> {
    try {
      const past = Math.max(1, current - this.#options.rules.pastRevisions);
      await this.#load(signal, Math.min(current, past));
    } catch (error) {
      if (!isStorageError(error, 'compacted')) {
        throw error;
      }
      await this.#load(signal, 0);
    }
  }

  async #follow(signal: AbortSignal): Promise<void> {
    const { clock, logger, rules } = this.#options;
    let step: RecoveryStep = 'resume';
    while (!signal.aborted) {
      try {
        if (step === 'reinitialize') {
          for (const cache of this.caches()) {
            cache.terminateWatchers();
          }
        }
        // Inside the try, because the store may be unreachable for the list too.
        if (step !== 'resume') {
          await this.#load(signal, 0);
        }
        if (step === 'reinitialize') {
          this.#reinitializingSinceMs = undefined;
        }

        step = 'resume';
        await this.#watchStore(signal);
      } catch (error) {
        rethrowBrokenInvariant(error);
        if (signal.aborted) {
          return;
        }

        this.#live = false;
        if (step === 'reinitialize') {
          for (const cache of this.caches()) {
            cache.fillFailed(error);
          }
        }
        if (step === 'resume') {
          step = rules.recovery.after(error, clock.monotonicMs());
        }
        if (step === 'reinitialize' && this.#reinitializingSinceMs === undefined) {
          this.#reinitializingSinceMs = clock.monotonicMs();
          logger.warn({}, 'Terminating all watchers from cacher');
          const retriedMs = clock.monotonicMs() - (rules.recovery.firstErrorMs ?? clock.monotonicMs());
          logWait(logger, { ...WATCH_RETRIES, ms: retriedMs });
        }
        logger.warn(
          { err: error, revision: this.#revision, next: step },
          'watch chan error: the watch on the store ended',
        );
        const ms = step === 'reinitialize' ? RELIST_PAUSE.ms : RESTART_PAUSE_MS;
        if (step === 'reinitialize') {
          logWaitFromNow(logger, RELIST_PAUSE);
        }
        await pause(clock, ms, signal);
      }
    }
  }

  /** Applies the store's events until the watch fails or the signal aborts. */
  async #watchStore(signal: AbortSignal): Promise<void> {
    const { storage, rules } = this.#options;
    const { requireLeader } = rules.recovery;
    this.#watch = storage.watch(REGISTRY_PREFIX, this.#revision + 1, signal, { requireLeader });
    this.#live = true;
    for await (const batch of this.#withLag(this.#watch, signal)) {
      this.#apply(batch);
      for (const cache of this.#toRefill) {
        const { items, revision } = await this.#list(cache.resource.prefix, this.#revision, signal);
        this.#toRefill.delete(cache);
        cache.reset(items, revision);
      }
    }
  }

  #withLag(watch: StorageWatch, signal: AbortSignal): AsyncIterable<StorageBatch> {
    const { faults, clock } = this.#options;
    return faults === undefined ? watch : lagging(watch, faults, clock, signal);
  }

  /** @param at the revision to read at; 0 for the latest */
  async #list(prefix: string, at: number, signal: AbortSignal): Promise<{ items: StoredValue[]; revision: number }> {
    const items: StoredValue[] = [];
    // Upstream fills a cache by etcd's RangeStream. So each failure is the cache's own, which pauses and starts again.
    const isOnce = this.#reinitializingSinceMs !== undefined;
    let from = prefix;
    let revision = at;
    for (;;) {
      const page = await this.#options.storage.list(prefix, { revision, from, limit: PAGE_KEYS, isOnce, signal });
      revision = page.revision;
      for (const item of page.items) {
        items.push(item);
      }
      const last = page.items.at(-1);
      if (last === undefined || page.remaining === 0) {
        return { items, revision };
      }
      from = `${last.key}\0`;
    }
  }

  async #load(signal: AbortSignal, at: number): Promise<void> {
    const { items: all, revision } = await this.#list(REGISTRY_PREFIX, at, signal);
    const items = Map.groupBy(all, ({ key }) => this.#cacheOf(key));
    this.#reloads += 1;
    for (const cache of this.#byPrefix.values()) {
      cache.reset(items.get(cache) ?? [], revision);
    }
    this.#revision = revision;
    for (const listener of this.#reloadListeners) {
      listener();
    }
    this.#wakeWaiters();
  }

  #apply(batch: StorageBatch): void {
    for (const event of batch.events) {
      if (this.#missed.size > 0) {
        this.#bufferMissed(event);
      }
      const cache = this.#cacheOf(event.key);
      if (cache !== undefined) {
        cache.apply(event, event.revision <= this.#startRevision);
        this.#touched.add(cache);
      }
    }
    if (batch.revision > this.#revision) {
      this.#revision = batch.revision;
    }
    this.#wakeWaiters();
    for (const cache of this.#touched) {
      this.#fanOut(cache);
    }
    this.#touched.clear();
  }

  #bufferMissed(event: StorageEvent): void {
    for (const [prefix, missed] of this.#missed) {
      if (event.key.startsWith(prefix) && missed.length <= MISSED_MAX) {
        missed.push(event);
      }
    }
  }

  #fanOut(cache: ResourceCache): void {
    const events = cache.takeUnsent();
    const all = [...cache.watchers];
    let next = 0;
    const wakeBatch = (): void => {
      const end = Math.min(next + WATCHERS_PER_TURN, all.length);
      for (; next < end; next += 1) {
        all[next]?.advance();
      }
      if (next < all.length) {
        this.#options.defer(wakeBatch);
        return;
      }
      for (const event of events) {
        event.dropFrames();
      }
      this.slowWatchers.check(cache);
    };
    wakeBatch();
  }

  #cacheOf(key: string): ResourceCache | undefined {
    const first = key.indexOf('/', REGISTRY_PREFIX.length);
    const cache = this.#byPrefix.get(key.slice(0, first + 1));
    if (cache !== undefined || first === -1) {
      return cache;
    }
    const second = key.indexOf('/', first + 1);
    return second === -1 ? undefined : this.#byPrefix.get(key.slice(0, second + 1));
  }

  #wakeWaiters(): void {
    if (this.hasLoaded) {
      this.#waiters.wake(this.#revision);
    }
  }

  /**
   * A consistent read of one object. Upstream always asks the store. The cache gives the same answer for less, so it is
   * used while it keeps up.
   * @throws StorageError; StatusError if the object is unreadable
   */
  async current(
    cache: ResourceCache,
    namespace: string,
    name: string,
    signal?: AbortSignal,
  ): Promise<Entry | undefined> {
    const keepsUp = this.notReadyForMs === undefined && this.#overdueRevision <= this.#revision;
    if (keepsUp && (await this.#mirrorsStore(cache, signal))) {
      cache.unreadable.check(namespace, name);
      return cache.get(namespace, name);
    }
    const found = await this.#options.storage.get(cache.key(namespace, name), { signal });
    return found && cache.decode(found);
  }

  /** Waits until the caches include every write acknowledged before the call. Returns false on timeout. */
  async fresh(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    return this.#catchUp(await this.#options.storage.currentRevision(signal), timeoutMs);
  }

  /** Like `fresh`, for a client's consistent list of one resource. */
  async freshForList(cache: ResourceCache, timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    const { storage, clock, rules } = this.#options;
    const revision = await storage.currentRevision(signal, cache.resource.prefix);
    if (!(await this.#catchUp(revision, timeoutMs))) {
      return false;
    }
    const progress =
      this.#progress.get(cache) ?? new WatchProgress(clock, rules.progressPeriodMs, () => this.#revision);
    this.#progress.set(cache, progress);
    await progress.reach(revision, cache.changedAt);
    return true;
  }

  /** Like `fresh`, but also false if the caches are ahead of the store, as after a restore. */
  async #mirrorsStore(cache: ResourceCache, signal: AbortSignal | undefined): Promise<boolean> {
    const cachedRevision = this.#revision;
    const revision = await this.#options.storage.currentRevision(signal, cache.resource.prefix);
    return revision >= cachedRevision && this.#catchUp(revision, CURRENT_WAIT_MS_MAX);
  }

  async #catchUp(revision: number, timeoutMs: number): Promise<boolean> {
    if (this.#includes(revision) || (await this.#waiters.wait(revision, timeoutMs))) {
      return true;
    }
    this.#overdueRevision = Math.max(this.#overdueRevision, revision);
    return false;
  }

  #includes(revision: number): boolean {
    return revision <= this.#revision && this.#startRevision <= this.#revision;
  }

  /** Waits until the caches include `revision` and have caught up after startup. Returns false on timeout. */
  reached(revision: number, timeoutMs: number): Promise<boolean> {
    return this.#includes(revision) ? Promise.resolve(true) : this.#waiters.wait(revision, timeoutMs);
  }
}
