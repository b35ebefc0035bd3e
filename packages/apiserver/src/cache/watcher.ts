import type { Entry } from './entry.ts';
import type { ChangeEvent, EventType } from './event.ts';
import type { Follower, ResourceCache } from './resource-cache.ts';
import type { WatchForm } from './watch-encoder.ts';

/** Bytes handed to a connection in one write. */
const WRITE_BYTES_MAX = 256 * 1024;

/** Where frames go. */
export interface WatchOutput {
  /** False: the connection is full; the output calls `resume` of its watcher once it has room. */
  write(chunk: Buffer): boolean;
  end(): void;
}

/** What a watcher wants to see. Undefined parts do not restrict. */
export interface Selection {
  readonly namespace: string | undefined;
  matches(entry: Entry): boolean;
  /** What to wait for before `matches` can be asked about these entries; undefined: nothing. */
  readonly prepare?: ((entries: Iterable<Entry>) => Promise<void> | undefined) | undefined;
  /** True if `matches` depends on nothing but the name and namespace, so an object never moves in or out. */
  readonly byIdentityOnly: boolean;
}

/** Why a watcher stopped by itself. */
export type WatchEnd = 'fellBehind' | 'cutOff' | 'failed';

export interface WatcherStart {
  /** Those of them that the selection matches are sent as ADDED first. */
  readonly initial?: Iterator<Entry>;
  /** Send a bookmark with the initial-events-end annotation after `initial`. */
  readonly bookmarkAfterInitial?: number;
  /** First position in the history to send; see History. */
  readonly position: number;
  /** Changes at or below this revision are known to the client (it may lie in the future). */
  readonly afterRevision: number;
}

/**
 * A cursor over a resource's history. It holds no events of its own: a connection that is slow simply stays behind,
 * and one that falls out of the history is cut off with 410, so watchers cost no memory that is not bounded.
 */
export class Watcher implements Follower {
  readonly #cache: ResourceCache;
  readonly #selection: Selection;
  #form: WatchForm;
  readonly #output: WatchOutput;
  readonly #onEnd: (reason: WatchEnd, error?: unknown) => void;
  readonly #onSent: ((sizeBytes: number) => void) | undefined;
  #initial: Iterator<Entry> | undefined;
  #bookmarkAfterInitial: number | undefined;
  #position: number;
  readonly #afterRevision: number;
  /** Of `initial`, what had to wait. */
  #heldBack: IteratorResult<Entry> | undefined;
  #waits = false;
  #full = false;
  #ended = false;

  /** @param onSent called with the size of each event */
  constructor(
    cache: ResourceCache,
    selection: Selection,
    form: WatchForm,
    output: WatchOutput,
    start: WatcherStart,
    onEnd: (reason: WatchEnd, error?: unknown) => void,
    onSent?: (sizeBytes: number) => void,
  ) {
    this.#cache = cache;
    this.#selection = selection;
    this.#form = form;
    this.#output = output;
    this.#onEnd = onEnd;
    this.#onSent = onSent;
    this.#initial = start.initial;
    this.#bookmarkAfterInitial = start.bookmarkAfterInitial;
    this.#position = start.position;
    this.#afterRevision = start.afterRevision;
    cache.followers.add(this);
  }

  /** The connection has room again. */
  resume(): void {
    this.#full = false;
    this.advance();
  }

  get #isFree(): boolean {
    return !this.#full && !this.#waits && !this.#ended;
  }

  advance(): void {
    while (this.#isFree && (this.#initial !== undefined || this.#position < this.#cache.history.end)) {
      const frames: Buffer[] = [];
      const failure = this.#collect(frames);
      this.#write(frames);
      if (failure !== undefined) {
        this.#end('failed', failure.error);
      }
    }
  }

  /** An object that cannot be encoded ends this watch, not the cache that feeds all of them. */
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
          this.#push(frames, this.#form.bookmark(this.#bookmarkAfterInitial, true));
          this.#bookmarkAfterInitial = undefined;
        }
        return;
      }
      const entry = next.value;
      const isUndecided = this.#mustWait(this.#selection.prepare?.([entry]));
      if (!isUndecided && !this.#selection.matches(entry)) {
        continue;
      }
      if (isUndecided || this.#mustWait(this.#form.prepare?.(entry))) {
        this.#heldBack = next;
        return;
      }
      bytes += this.#push(frames, this.#form.frame('ADDED', entry));
    }
  }

  #push(frames: Buffer[], frame: Buffer): number {
    frames.push(frame);
    this.#onSent?.(frame.length);
    this.#form = this.#form.after ?? this.#form;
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
        if (this.#mustWait(this.#form.prepare?.(event.shown(type)))) {
          return;
        }
        bytes += this.#push(frames, event.frame(type, this.#form));
      }
      this.#position += 1;
    }
  }

  /** An entry that cannot be selected or written yet holds this watch up until it can, and no other. */
  #mustWait(ready: Promise<void> | undefined): boolean {
    if (ready === undefined) {
      return false;
    }
    this.#waits = true;
    ready.then(
      () => {
        this.#waits = false;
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

  /** What the change looks like through the selection: an object that moves out of it is DELETED for this watcher. */
  #typeOf(event: ChangeEvent): EventType | undefined {
    const { current, previous } = event;
    const now = current !== undefined && this.#selection.matches(current);
    const before =
      previous !== undefined &&
      (this.#selection.byIdentityOnly && current !== undefined ? now : this.#selection.matches(previous));
    if (now) {
      return before ? 'MODIFIED' : 'ADDED';
    }
    return before ? 'DELETED' : undefined;
  }

  /** Tells the client how far it has come, unless there is still something to send first. */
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
      this.#push(frames, this.#form.bookmark(revision, false));
      this.#write(frames);
    }
  }

  cutOff(): void {
    this.#end('cutOff');
  }

  #end(reason: WatchEnd, error?: unknown): void {
    if (!this.#ended) {
      this.close();
      this.#onEnd(reason, error);
    }
  }

  close(): void {
    this.#ended = true;
    this.#cache.followers.delete(this);
  }
}
