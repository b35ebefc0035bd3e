import {
  type ApiObject,
  fieldsMatch,
  labelsMatch,
  objectKey,
  parseFieldSelector,
  parseLabelSelector,
} from '@wherry/api';
import type { Change, ReflectedCache } from '@wherry/client';
import type { Clock } from '@wherry/daemon';
import { isObject } from '@wherry/formats';
import { countUpTo, kindOf, type StoreHistory, type Write } from './store-history.ts';

/** Compares one informer's cache with the store's history at each revision that the cache claims to have reached. */
export class CacheFollower {
  readonly kind: string;
  comparisons = 0;
  /** Describes the first problem that was found in the cache. */
  problem: string | undefined;
  readonly #reflected: ReflectedCache;
  readonly #history: StoreHistory;
  readonly #clock: Clock;
  readonly #selects: (object: ApiObject) => boolean;
  readonly #progress: { readonly atMs: number; readonly revision: number }[] = [];
  /** The keys that have changed in the cache since the last comparison. */
  readonly #changed = new Set<string>();
  /** The objects that a handler believes to exist, by key. */
  readonly #announced = new Map<string, ApiObject>();
  readonly #stops: readonly (() => void)[];
  #comparedRevision: number | undefined;

  constructor(reflected: ReflectedCache, history: StoreHistory, clock: Clock) {
    this.kind = kindOf(reflected.resource);
    this.#reflected = reflected;
    this.#history = history;
    this.#clock = clock;
    this.#selects = selectorOf(reflected.selection);
    const { cache } = reflected;
    if (cache.hasSynced) {
      this.#progress.push({ atMs: 0, revision: Number(cache.resourceVersion) });
    }
    this.#stops = [cache.onChange((change) => this.#onChange(change)), cache.onProgress(() => this.#onProgress())];
  }

  get isActive(): boolean {
    return !this.#reflected.signal.aborted;
  }

  stop(): void {
    for (const stop of this.#stops) {
      stop();
    }
  }

  /** @returns undefined if it had not listed yet */
  revisionAt(atMs: number): number | undefined {
    return this.#progress[countUpTo(this.#progress, 'atMs', atMs) - 1]?.revision;
  }

  /** Whether the cache lacks its first list, or a write that was made before this time. */
  isBehind(beforeMs: number): boolean {
    const { cache } = this.#reflected;
    if (!cache.hasSynced) {
      return true;
    }
    const after = Math.max(this.#history.firstRevision, Number(cache.resourceVersion));
    return this.#history.between(this.kind, after).some((write) => write.atMs < beforeMs && this.#concerns(write));
  }

  #concerns({ before, after }: Write): boolean {
    return [before, after].some((object) => object !== undefined && this.#selects(object));
  }

  #onChange({ kind, key, object }: Change<ApiObject>): void {
    this.#changed.add(key);
    const known = this.#announced.get(key);
    if (kind !== 'deleted' && known !== undefined && known.metadata?.uid !== object.metadata?.uid) {
      this.problem ??= `has a new ${this.kind} ${key}, and has not told its handlers that the old one is gone`;
    }
    if (kind === 'deleted') {
      this.#announced.delete(key);
    } else {
      this.#announced.set(key, object);
    }
  }

  #onProgress(): void {
    const history = this.#history;
    const revision = Number(this.#reflected.cache.resourceVersion);
    this.#progress.push({ atMs: this.#clock.now(), revision });
    if (revision < history.firstRevision || !this.isActive) {
      return;
    }
    if (revision < (this.#comparedRevision ?? 0)) {
      this.problem ??= `has gone back from revision ${this.#comparedRevision} to ${revision} in its cache of ${this.kind}`;
    }
    // The rest was equal at the last comparison, and has changed on neither side.
    const written =
      this.#comparedRevision === undefined
        ? history.keys(this.kind)
        : history.between(this.kind, this.#comparedRevision, revision).map(({ key }) => key);
    for (const key of new Set([...written, ...this.#changed])) {
      this.problem ??= this.#difference(key, revision);
    }
    this.#changed.clear();
    this.#comparedRevision = revision;
    this.comparisons++;
  }

  #difference(key: string, revision: number): string | undefined {
    const write = this.#history.writeAt(this.kind, key, revision);
    const stored = write?.after !== undefined && this.#selects(write.after) ? String(write.revision) : undefined;
    const cached = this.#reflected.cache.get(key);
    if (cached !== this.#announced.get(key)) {
      return `has reached revision ${revision} without telling its handlers what became of ${this.kind} ${key}`;
    }
    // An informer may drop the resourceVersion of its objects.
    const found = cached && (cached.metadata?.resourceVersion ?? stored ?? 'some version');
    if (found === stored) {
      return undefined;
    }
    const state = (version: string | undefined) => (version === undefined ? 'absent' : `at ${version}`);
    return `has reached revision ${revision} with ${this.kind} ${key} ${state(found)}, where the store has it ${state(stored)}`;
  }
}

function selectorOf(selection: ReflectedCache['selection']): (object: ApiObject) => boolean {
  const { namespace, labelSelector = '', fieldSelector = '' } = selection;
  const labels = parseLabelSelector(labelSelector);
  const fields = parseFieldSelector(fieldSelector);
  return (object) =>
    (!namespace || objectKey(object).startsWith(`${namespace}/`)) &&
    labelsMatch(labels, object.metadata?.labels) &&
    fieldsMatch(fields, (path) => fieldOf(object, path));
}

function fieldOf(object: ApiObject, path: string): string {
  let value: unknown = object;
  for (const name of path.split('.')) {
    value = isObject(value) ? value[name] : undefined;
  }
  return String(value ?? '');
}
