import type { ApiObject } from '@wherry/api';
import type { Clock, Logger } from '@wherry/daemon';
import { assert, messageOf } from '@wherry/formats';
import { decryptionProblem, type StorageEvent, type StoredValue } from '../storage/storage.ts';
import { type Encoding, encodeForStorage, withRevision } from './encoding.ts';
import { type Attributes, Entry } from './entry.ts';
import { ChangeEvent } from './event.ts';
import type { History } from './history.ts';
import { PagedLists, type Snapshot } from './paged-lists.ts';
import type { ProtobufMessages } from './protobuf-messages.ts';
import { WATCH_RETRIES } from './recovery.ts';
import { SortedEntries } from './sorted-entries.ts';
import { checkIdentity, readStored, type StorageMediaType, type StoredObject, writeStored } from './stored-object.ts';
import { isWithin, type UnreadableObject, UnreadableObjects, unreadableError } from './unreadable-objects.ts';

export interface CachedResource {
  /** With its group: `deployments.apps`. */
  readonly name: string;
  /** With a trailing slash: `/registry/pods/`. */
  readonly prefix: string;
  readonly namespaced: boolean;
  readonly encoding: Encoding;
  /** Undefined stores JSON, and leaves a value of another type as it is until the object changes. */
  readonly mediaType?: StorageMediaType | undefined;
  attributesOf(object: ApiObject): Attributes;
  /**
   * Checks an object that this server has not written itself. Returns the same object if it can be served as it is.
   * @throws Error if it is not one of this resource
   */
  decode?(object: ApiObject, mediaType: StorageMediaType): ApiObject;
  /** Chooses the encoding for a kind whose objects are stored in several versions. */
  encodingOf?(object: ApiObject): Encoding;
  /**
   * Applies the current schema (version, pruning, defaults) to a stored object. Returns the same object if nothing
   * changes.
   */
  normalize?(object: ApiObject): ApiObject;
}

export interface EncodedObject {
  readonly stored: Buffer;
  /** What every server reads from `stored`. Protobuf does not tell an empty list or map from a missing one. */
  readonly object: ApiObject;
  readonly json: Buffer;
}

/** A write of this server that is on its way through the store. Remembering it saves decoding its watch event. */
export interface PendingWrite extends EncodedObject {
  readonly key: string;
  entry: Entry | undefined;
}

/** The revision of a dry-run create, which has no resourceVersion. */
export const UNSTORED = 0;

/**
 * This many of the newest entries keep their decoded object, for watchers and for a further write that follows at once.
 */
const DECODED_MAX = 16;

/** The parts of a selection by which upstream indexes its watchers. Undefined selects all. */
export interface WatchScope {
  readonly namespace: string | undefined;
  readonly name: string | undefined;
  /** The value that the field selector requires of `spec.nodeName`. */
  readonly nodeName: string | undefined;
}

/** A watcher, as the cache sees it: `advance` is called when the history has new events. */
export interface CacheWatcher {
  readonly scope: WatchScope;
  /** Counts the events that wait for it, and compares them with what its channels would hold; see slow-watchers.ts. */
  checkBacklog(): 'fits' | 'overflows';
  advance(): void;
  /** Called when the cache is reset, after which the watcher cannot continue from its position. */
  cutOff(): void;
  /** Ends the watch without an error. */
  terminate(reason: 'reinitializing' | 'tooSlow'): void;
}

/** The cache of one resource: its current objects, recent history and watchers. */
export class ResourceCache {
  #resource: CachedResource;
  readonly #newHistory: (startRevision: number) => History;
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly protobuf: ProtobufMessages;
  history: History;
  readonly pagedLists: PagedLists;
  readonly watchers = new Set<CacheWatcher>();
  readonly #namespaces = new Map<string, SortedEntries>();
  /**
   * Writes are held in cells that are emptied afterwards, because a Map's outgrown tables keep values until a full
   * collection.
   */
  readonly #pendingWrites = new Map<string, { write: PendingWrite | undefined }>();
  /** If an unreadable object has an entry in the cache, that entry is its last readable version. */
  readonly unreadable = new UnreadableObjects();
  /** Values that could not be decoded, for the metrics. */
  decodeErrors = 0;
  fillFailures = 0;
  /** Upstream's cache retries its watch on an unreadable value, and fails to list from this monotonic time on. */
  #listFailsAtMs = 0;
  readonly #listeners: ((event: ChangeEvent) => void)[] = [];
  readonly #newest: Entry[] = [];
  /** The events that the watchers have not been woken for. */
  readonly #unsent: ChangeEvent[] = [];
  #namespaceOrder: readonly string[] | undefined;
  #count = 0;
  #sizeBytes = 0;
  #changedAt = 0;
  /** The revision of the list that filled the cache. */
  #filledAt = 0;

  /** @param protobuf shared by all caches of a server */
  constructor(
    resource: CachedResource,
    { clock, logger }: { readonly clock: Clock; readonly logger: Logger },
    protobuf: ProtobufMessages,
    newHistory: (startRevision: number) => History,
  ) {
    this.#newHistory = newHistory;
    this.#resource = resource;
    this.#clock = clock;
    this.#logger = logger;
    this.protobuf = protobuf;
    this.history = newHistory(0);
    this.pagedLists = new PagedLists(clock);
  }

  get resource(): CachedResource {
    return this.#resource;
  }

  get count(): number {
    return this.#count;
  }

  /** The total size of all objects as JSON. */
  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Revision of the newest change. */
  get changedAt(): number {
    return this.#changedAt;
  }

  get(namespace: string, name: string): Entry | undefined {
    return this.#namespaces.get(namespace)?.get(name);
  }

  /** All entries, or those of one namespace, in key order. The arrays are never modified. */
  snapshot(namespace: string | undefined): Snapshot {
    if (namespace !== undefined) {
      const entries = this.#namespaces.get(namespace);
      return entries === undefined ? [] : [entries.snapshot()];
    }
    this.#namespaceOrder ??= [...this.#namespaces.keys()].sort((left, right) => (`${left}/` < `${right}/` ? -1 : 1));
    return this.#namespaceOrder.map((name) => this.#namespaces.get(name)?.snapshot() ?? []);
  }

  *entries(namespace?: string): Generator<Entry> {
    for (const part of this.snapshot(namespace)) {
      yield* part;
    }
  }

  /** The listener is called after each change, and for every object when the cache is filled. It must not throw. */
  onChange(listener: (event: ChangeEvent) => void): void {
    this.#listeners.push(listener);
  }

  /** Replaces the contents with a list at `revision`, and optionally the resource's definition. */
  reset(items: readonly StoredValue[], revision: number, resource = this.#resource): void {
    this.#resource = resource;
    this.#forgetHistory(revision);
    // The entries of pending writes may follow the former definition.
    this.#pendingWrites.clear();
    const previousEntries = new Map([...this.entries()].map((entry) => [entry.key, entry]));
    for (const entry of previousEntries.values()) {
      this.protobuf.forget(entry);
    }
    this.#namespaces.clear();
    this.#namespaceOrder = undefined;
    this.#count = 0;
    this.#sizeBytes = 0;
    this.#filledAt = revision;
    const unreadable: UnreadableObject[] = [];
    for (const item of items) {
      assert(item.revision <= revision, () => `The list at revision ${revision} has ${item.key} of ${item.revision}`);
      const read = this.#tryDecode(item);
      if ('problem' in read) {
        unreadable.push(read);
      }
      const entry = 'problem' in read ? previousEntries.get(item.key) : read;
      if (entry === undefined) {
        continue;
      }
      this.#store(entry);
      this.#notify(new ChangeEvent(item.revision, entry, undefined));
    }
    this.unreadable.replace(unreadable);
    this.#listFailsAtMs = this.#clock.monotonicMs();
    for (const entry of previousEntries.values()) {
      if (this.get(entry.namespace, entry.name) === undefined) {
        this.#notify(new ChangeEvent(revision, undefined, entry));
      }
    }
  }

  /** @param isBeforeStart whether the event is of the history that a starting server loads */
  apply(event: StorageEvent, isBeforeStart = false): void {
    if (event.revision <= this.#filledAt) {
      return;
    }
    assert(event.revision >= this.#changedAt, () => `${event.key} of ${event.revision} follows ${this.#changedAt}`);
    this.#changedAt = event.revision;
    const wasUnreadable = this.unreadable.has(event.key);
    const change = event.kind === 'delete' ? this.#applyDelete(event) : this.#applyPut(event, isBeforeStart);
    // The history lacks the unreadable versions, which a client may have got from another server.
    if (wasUnreadable && !this.unreadable.has(event.key)) {
      this.#forgetHistory(event.revision);
    }
    if (change === undefined) {
      return;
    }
    this.pagedLists.expire();
    if (!wasUnreadable) {
      this.history.append(change, this.#clock.monotonicMs(), this.pagedLists.oldestRevision);
    }
    this.#unsent.push(change);
    this.#notify(change);
  }

  #applyDelete({ key, revision }: StorageEvent): ChangeEvent | undefined {
    const { namespace, name } = this.#split(key);
    this.unreadable.delete(key);
    const previous = this.#remove(namespace, name);
    return previous && new ChangeEvent(revision, undefined, previous);
  }

  #applyPut(event: StorageEvent, isBeforeStart: boolean): ChangeEvent | undefined {
    const read = this.#tryDecode(event, this.#takeOwnWrite(event));
    if (!('problem' in read)) {
      this.unreadable.delete(event.key);
      return new ChangeEvent(event.revision, read, this.#store(read));
    }
    if (this.unreadable.find() === undefined) {
      this.#listFailsAtMs = this.#clock.monotonicMs() + WATCH_RETRIES.ms;
    }
    // Unlike a damaged value, one whose encryption key is lost was in force until this start.
    this.unreadable.add(read, isBeforeStart && read.failedStep === 'decryption');
    if (!isBeforeStart) {
      this.#logUnreadable(read, 'failed to prepare current and previous objects');
    }
    // No watch event can describe such a change, so the watchers that it concerns must list again.
    for (const watcher of [...this.watchers]) {
      if (isWithin(read, watcher.scope.namespace, watcher.scope.name)) {
        watcher.cutOff();
      }
    }
    return undefined;
  }

  /** The object for which upstream's cache could not be filled now, and for how long that has been so. */
  get listFailure(): { readonly cause: UnreadableObject; readonly forMs: number } | undefined {
    const cause = this.unreadable.find();
    if (cause === undefined) {
      return undefined;
    }
    const forMs = this.#clock.monotonicMs() - this.#listFailsAtMs;
    return forMs < 0 ? undefined : { cause, forMs };
  }

  #logUnreadable(object: UnreadableObject, phrase: string): void {
    const { key, problem } = object;
    const { message } = unreadableError(object, 'list');
    this.#logger.warn({ err: { message }, key, problem }, phrase);
  }

  /** The events since the last call. Drop their frames once the watchers have advanced. */
  takeUnsent(): readonly ChangeEvent[] {
    return this.#unsent.splice(0);
  }

  #forgetHistory(revision: number): void {
    for (const watcher of [...this.watchers]) {
      watcher.cutOff();
    }
    this.#changedAt = revision;
    this.history = this.#newHistory(revision);
    this.pagedLists.clear();
  }

  /** Ends all watches without an error. Their clients try to resume. */
  terminateWatchers(): void {
    for (const watcher of [...this.watchers]) {
      watcher.terminate('reinitializing');
    }
  }

  /** Reports that the objects could not be listed to fill the cache. */
  fillFailed(error: unknown, fields: object = {}): void {
    this.fillFailures += 1;
    this.#logger.warn(
      { err: { message: messageOf(error) }, ...fields },
      `cacher (${this.resource.name}): unexpected ListAndWatch error: failed to list; reinitializing...`,
    );
  }

  /** Drops expired history and list snapshots, also when no events arrive, and reminds of an unreadable object. */
  sweep(): void {
    const unreadable = this.unreadable.find();
    if (unreadable !== undefined) {
      this.fillFailed(unreadableError(unreadable, 'list'), { key: unreadable.key, problem: unreadable.problem });
    }
    this.pagedLists.expire();
    this.history.sweep(this.#clock.monotonicMs(), this.pagedLists.oldestRevision);
  }

  /** Registers a write. Its `entry` is set by the store's response or by the watch event, whichever arrives first. */
  beginWrite(key: string, { stored, object, json }: EncodedObject): PendingWrite {
    const pending: PendingWrite = { key, stored, object, json, entry: undefined };
    this.#pendingWrites.set(key, { write: pending });
    return pending;
  }

  /** Forgets a write that failed, or whose watch event has arrived. */
  forgetWrite(pending: PendingWrite): void {
    const cell = this.#pendingWrites.get(pending.key);
    if (cell?.write !== pending) {
      return;
    }
    cell.write = undefined;
    this.#pendingWrites.delete(pending.key);
  }

  /** The entry of a write that the store acknowledged. */
  commitWrite(pending: PendingWrite, revision: number): Entry {
    pending.entry ??= this.#normalized(pending.key, pending.json, revision, pending.object);
    return pending.entry;
  }

  /**
   * Decodes a value that was read directly from the store, outside the watch.
   * @throws StatusError 500
   */
  decode(item: StoredValue, request: 'object' | 'list' = 'object'): Entry {
    const read = this.#tryDecode(item);
    if ('problem' in read) {
      throw unreadableError(read, request);
    }
    return read;
  }

  /** The entries of those values that are readable. */
  decodeReadable(items: readonly StoredValue[]): readonly Entry[] {
    return items.map((item) => this.#tryDecode(item)).filter((read) => read instanceof Entry);
  }

  #tryDecode(item: StoredValue, ownWrite?: PendingWrite): Entry | UnreadableObject {
    const { key, revision } = item;
    const problem = decryptionProblem(item);
    if (problem !== undefined) {
      return { ...this.#split(key), failedStep: 'decryption', problem };
    }
    try {
      if (ownWrite !== undefined) {
        return this.commitWrite(ownWrite, revision);
      }
      const { mediaType, json, object } = this.#read(item.value);
      checkIdentity(object, key.slice(this.resource.prefix.length), this.resource.namespaced);
      const isStale = item.isStale || mediaType !== (this.resource.mediaType ?? mediaType);
      return this.#normalized(key, json, revision, object, isStale);
    } catch (error) {
      this.decodeErrors++;
      return { ...this.#split(key), failedStep: 'decoding', problem: messageOf(error) };
    }
  }

  #read(value: Buffer): Required<StoredObject> {
    const { mediaType, json, object } = readStored(value);
    const decoded = this.resource.decode?.(object, mediaType) ?? object;
    return { mediaType, object: decoded, json: decoded === object && json ? json : this.#jsonOf(decoded) };
  }

  /**
   * This is also applied to this server's own writes, which may lack defaults, such as the status of a new custom
   * object.
   */
  #normalized(key: string, json: Buffer, revision: number, object: ApiObject, isStale = false): Entry {
    const normalized = this.resource.normalize?.(object) ?? object;
    if (normalized === object) {
      const isOutdated = isStale || this.encodingOf(object) !== this.resource.encoding;
      return this.#build(key, json, revision, object, isOutdated);
    }
    return this.#build(key, this.#jsonOf(normalized), revision, normalized, true);
  }

  encode(object: ApiObject): EncodedObject {
    const { mediaType = 'application/json' } = this.resource;
    if (mediaType === 'application/json') {
      const json = this.#jsonOf(object);
      return { stored: json, object, json };
    }
    const { kind, apiVersion } = this.encodingOf(object);
    const { resourceVersion: _resourceVersion, ...metadata } = object.metadata ?? {};
    const stored = writeStored({ ...object, kind, apiVersion, metadata }, mediaType);
    return { stored, ...this.#read(stored) };
  }

  #jsonOf(object: ApiObject): Buffer {
    return encodeForStorage(this.encodingOf(object), object);
  }

  encodingOf(object: ApiObject): Encoding {
    return this.#resource.encodingOf?.(object) ?? this.#resource.encoding;
  }

  key(namespace: string, name: string): string {
    return this.resource.namespaced ? `${this.resource.prefix}${namespace}/${name}` : `${this.resource.prefix}${name}`;
  }

  #takeOwnWrite({ key, value }: StoredValue): PendingWrite | undefined {
    const pending = this.#pendingWrites.get(key)?.write;
    if (!pending?.stored.equals(value)) {
      return undefined;
    }
    this.forgetWrite(pending);
    return pending;
  }

  #build(key: string, json: Buffer, revision: number, object: ApiObject, isOutdated: boolean): Entry {
    const encoding = this.encodingOf(object);
    const metadata =
      revision === UNSTORED ? { ...object.metadata } : { ...object.metadata, resourceVersion: `${revision}` };
    const served: ApiObject = { kind: encoding.kind, apiVersion: encoding.apiVersion, ...object, metadata };
    const bytes = revision === UNSTORED ? json : withRevision(encoding, json, revision);
    const attributes = this.resource.attributesOf(served);
    return new Entry(this.#split(key), revision, bytes, served, attributes, isOutdated);
  }

  #split(key: string): { key: string; namespace: string; name: string } {
    const rest = key.slice(this.resource.prefix.length);
    const slash = this.resource.namespaced ? rest.indexOf('/') : -1;
    return slash === -1
      ? { key, namespace: '', name: rest }
      : { key, namespace: rest.slice(0, slash), name: rest.slice(slash + 1) };
  }

  #store(entry: Entry): Entry | undefined {
    let entries = this.#namespaces.get(entry.namespace);
    if (entries === undefined) {
      entries = new SortedEntries();
      this.#namespaces.set(entry.namespace, entries);
      this.#namespaceOrder = undefined;
    }
    const previous = entries.set(entry);
    if (this.#newest.push(entry) > DECODED_MAX) {
      this.#newest.shift()?.forgetObject();
    }
    this.#count += previous === undefined ? 1 : 0;
    this.#sizeBytes += entry.bytes.length;
    return this.#replaced(previous);
  }

  #remove(namespace: string, name: string): Entry | undefined {
    const entries = this.#namespaces.get(namespace);
    const previous = entries?.delete(name);
    this.#count -= previous === undefined ? 0 : 1;
    if (entries?.size === 0) {
      this.#namespaces.delete(namespace);
      this.#namespaceOrder = undefined;
    }
    this.#replaced(previous);
    assert(
      (this.#count === 0) === (this.#namespaces.size === 0) && (this.#count === 0) === (this.#sizeBytes === 0),
      () => `${this.resource.prefix} counts ${this.#count} objects of ${this.#sizeBytes} bytes`,
    );
    return previous;
  }

  #replaced(previous: Entry | undefined): Entry | undefined {
    if (previous !== undefined) {
      this.#sizeBytes -= previous.bytes.length;
      this.protobuf.forget(previous);
    }
    return previous;
  }

  #notify(event: ChangeEvent): void {
    for (const listener of this.#listeners) {
      listener(event);
    }
    if (event.current !== undefined) {
      event.previous?.forgetObject();
    }
  }
}
