import type { Entry } from './entry.ts';
import type { ChangeEvent } from './event.ts';
import type { CacheWatcher, ResourceCache, WatchScope } from './resource-cache.ts';
import type { EventType, WatchEncoder } from './watch-encoder.ts';

/** Bytes handed to a connection in one write. */
const WRITE_BYTES_MAX = 256 * 1024;

export interface WatchOutput {
  /** Returns false when the connection is full; call the watcher's `resume` once it has drained. */
  write(chunk: Buffer): boolean;
  end(): void;
}

/** The objects that a watcher selects. */
export interface Selection extends WatchScope {
  matches(entry: Entry): boolean;
  /** Returns a promise if the entries must be converted before `matches` can be called. */
  readonly prepare?: ((entries: Iterable<Entry>) => Promise<void> | undefined) | undefined;
  /** True if `matches` depends only on name and namespace, so that an update never moves an object in or out. */
  readonly byIdentityOnly: boolean;
}

/** Why a watcher stopped on its own. */
export type WatchEnd = 'fellBehind' | 'cutOff' | 'reinitializing' | 'tooSlow' | 'failed';

export interface WatcherStart {
  /** Initial state: the entries that match are sent as ADDED first. */
  readonly initial?: Iterator<Entry>;
  /** Send a bookmark with the initial-events-end annotation after `initial`. */
  readonly bookmarkAfterInitial?: number;
  /** First position in the history to send; see History. */
  readonly position: number;
  /** Events at or below this revision are skipped; it may be ahead of the cache. */
  readonly afterRevision: number;
  /** See SlowWatchers. */
  readonly backlogMax: number;
}

/**
 * A cursor over a resource's history. It has no queue, and so needs constant memory: a slow connection stays behind,
 * until slow-watchers.ts closes it or its position has left the history.
 */
export class Watcher implements CacheWatcher {
  readonly #cache: ResourceCache;
  readonly #selection: Selection;
  #encoder: WatchEncoder;
  readonly #output: WatchOutput;
  readonly #onEnd: (reason: WatchEnd, error?: unknown) => void;
  readonly #onSent: ((sizeBytes: number) => void) | undefined;
  #initial: Iterator<Entry> | undefined;
  #bookmarkAfterInitial: number | undefined;
  #position: number;
  readonly #afterRevision: number;
  /** The entry of `initial` that is waiting for its conversion. */
  #heldBack: IteratorResult<Entry> | undefined;
  readonly #backlogMax: number;
  /** The positions of the unsent events that have arrived since the start, among those before `#countedUpTo`. */
  #backlog: number[] = [];
  #countedUpTo: number;
  #waiting = false;
  #full = false;
  #ended = false;

  /** @param onSent called with the size of each event */
  constructor(
    cache: ResourceCache,
    selection: Selection,
    encoder: WatchEncoder,
    output: WatchOutput,
    start: WatcherStart,
    onEnd: (reason: WatchEnd, error?: unknown) => void,
    onSent?: (sizeBytes: number) => void,
  ) {
    this.#cache = cache;
    this.#selection = selection;
    this.#encoder = encoder;
    this.#output = output;
    this.#onEnd = onEnd;
    this.#onSent = onSent;
    this.#initial = start.initial;
    this.#bookmarkAfterInitial = start.bookmarkAfterInitial;
    this.#position = start.position;
    this.#afterRevision = start.afterRevision;
    this.#backlogMax = start.backlogMax;
    this.#countedUpTo = cache.history.end;
    cache.watchers.add(this);
  }

  get scope(): WatchScope {
    return this.#selection;
  }

  checkBacklog(): 'fits' | 'overflows' {
    if (this.#canWrite || this.#ended) {
      return 'fits';
    }
    this.#updateBacklog();
    return this.#backlog.length > this.#backlogMax ? 'overflows' : 'fits';
  }

  /** Forgets the events that were sent, and adds those that have arrived, until there is one too many. */
  #updateBacklog(): void {
    const { history } = this.#cache;
    this.#backlog = this.#backlog.filter((position) => position >= this.#position);
    this.#countedUpTo = Math.max(this.#countedUpTo, this.#position);
    while (this.#countedUpTo < history.end && this.#backlog.length <= this.#backlogMax) {
      const event = history.at(this.#countedUpTo);
      if (event === undefined || this.#mayWant(event)) {
        this.#backlog.push(this.#countedUpTo);
      }
      this.#countedUpTo += 1;
    }
  }

  /** A selection that needs a conversion in order to decide is taken to want every event in its scope. */
  #mayWant(event: ChangeEvent): boolean {
    return this.#isInScope(event) && (this.#selection.prepare !== undefined || this.#typeOf(event) !== undefined);
  }

  /** Continues after the connection has drained. */
  resume(): void {
    this.#full = false;
    this.advance();
  }

  get #canWrite(): boolean {
    return !this.#full && !this.#waiting && !this.#ended;
  }

  advance(): void {
    while (this.#canWrite && (this.#initial !== undefined || this.#position < this.#cache.history.end)) {
      const frames: Buffer[] = [];
      const failure = this.#collect(frames);
      this.#write(frames);
      if (failure !== undefined) {
        this.#end('failed', failure.error);
      }
    }
  }

  /** An object that cannot be encoded ends only this watch; the error must not reach the cache. */
  #collect(frames: Buffer[]): { readonly error: unknown } | undefined {
    try {
      if (this.#initial === undefined) {
        this.#collectChanges(frames);
      } else {
        this.#collectInitial(this.#initial, frames);
      }
      return undefined;
    } catch (error) {
      return { error };
    }
  }

  #write(frames: readonly Buffer[]): void {
    const first = frames[0];
    if (first === undefined || this.#ended) {
      return;
    }
    this.#full = !this.#output.write(frames.length === 1 ? first : Buffer.concat(frames));
  }

  #collectInitial(initial: Iterator<Entry>, frames: Buffer[]): void {
    let bytes = 0;
    while (bytes < WRITE_BYTES_MAX) {
      const next = this.#heldBack ?? initial.next();
      this.#heldBack = undefined;
      if (next.done === true) {
        this.#initial = undefined;
        if (this.#bookmarkAfterInitial !== undefined) {
          this.#push(frames, this.#encoder.bookmark(this.#bookmarkAfterInitial, true));
          this.#bookmarkAfterInitial = undefined;
        }
        return;
      }
      const entry = next.value;
      const isUndecided = this.#mustWait(this.#selection.prepare?.([entry]));
      if (!isUndecided && !this.#selection.matches(entry)) {
        continue;
      }
      if (isUndecided || this.#mustWait(this.#encoder.prepare?.(entry))) {
        this.#heldBack = next;
        return;
      }
      bytes += this.#push(frames, this.#encoder.frame('ADDED', entry));
    }
  }

  #push(frames: Buffer[], frame: Buffer): number {
    frames.push(frame);
    this.#onSent?.(frame.length);
    this.#encoder = this.#encoder.after ?? this.#encoder;
    return frame.length;
  }

  #collectChanges(frames: Buffer[]): void {
    const { history } = this.#cache;
    let bytes = 0;
    while (this.#position < history.end && bytes < WRITE_BYTES_MAX) {
      const event = history.at(this.#position);
      if (event === undefined) {
        this.#end('fellBehind');
        return;
      }
      const inScope = this.#isInScope(event);
      if (inScope && this.#mustWait(this.#selection.prepare?.(event.entries))) {
        return;
      }
      const type = inScope ? this.#typeOf(event) : undefined;
      if (type !== undefined) {
        if (this.#mustWait(this.#encoder.prepare?.(event.entryFor(type)))) {
          return;
        }
        bytes += this.#push(frames, event.frame(type, this.#encoder));
      }
      this.#position += 1;
    }
  }

  /** Pauses this watcher, and no other, until a pending conversion is done. Returns whether it has to wait. */
  #mustWait(ready: Promise<void> | undefined): boolean {
    if (ready === undefined) {
      return false;
    }
    this.#waiting = true;
    ready.then(
      () => {
        this.#waiting = false;
        this.advance();
      },
      (error: unknown) => this.#end('failed', error),
    );
    return true;
  }

  #isInScope(event: ChangeEvent): boolean {
    const { namespace } = this.#selection;
    return event.revision > this.#afterRevision && (namespace === undefined || event.entry.namespace === namespace);
  }

  /** The event type under the selection: an object that stops matching is DELETED for this watcher. */
  #typeOf(event: ChangeEvent): EventType | undefined {
    const { current, previous } = event;
    const matchesNow = current !== undefined && this.#selection.matches(current);
    const matchedBefore =
      previous !== undefined &&
      (this.#selection.byIdentityOnly && current !== undefined ? matchesNow : this.#selection.matches(previous));
    if (matchesNow) {
      return matchedBefore ? 'MODIFIED' : 'ADDED';
    }
    return matchedBefore ? 'DELETED' : undefined;
  }

  /** Sends a bookmark, unless events are still pending. */
  bookmark(revision: number): void {
    if (
      revision > 0 &&
      !this.#full &&
      !this.#ended &&
      this.#initial === undefined &&
      this.#position >= this.#cache.history.end &&
      revision >= this.#afterRevision
    ) {
      const frames: Buffer[] = [];
      this.#push(frames, this.#encoder.bookmark(revision, false));
      this.#write(frames);
    }
  }

  /** The client has not read what was written last. */
  get isBlocked(): boolean {
    return this.#full;
  }

  cutOff(): void {
    this.#end('cutOff');
  }

  terminate(reason: 'reinitializing' | 'tooSlow'): void {
    this.#end(reason);
  }

  #end(reason: WatchEnd, error?: unknown): void {
    if (!this.#ended) {
      this.close();
      this.#onEnd(reason, error);
    }
  }

  close(): void {
    this.#ended = true;
    this.#cache.watchers.delete(this);
  }
}
