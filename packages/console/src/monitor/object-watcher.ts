import {
  type CustomResourceDefinition,
  isExpired,
  isNotFound,
  qualified,
  type Resource,
  resources,
  resourceTable,
} from '@wherry/api';
import { type ApiClient, withTimeout } from '@wherry/client';
import { type Clock, pause } from '@wherry/daemon';
import { messageOf } from '@wherry/formats';
import { Refused } from '../cluster/console-host.ts';
import { GapLog } from '../history/gap-log.ts';
import { RevisionTimes } from '../history/revision-times.ts';
import { makeRoom } from '../history/sorted.ts';
import { type Change, hasHistory, Journal, subjectOf } from '../objects/journal.ts';
import { mapChange, mapped } from '../objects/map.ts';
import { type ObjectRecord, type Objects, toRecord } from '../objects/record.ts';
import type { Watching } from './watching.ts';

const PROBE_EVERY_MS = 1_000;
const PROBE_MS_MAX = 4_000;
const LIST_MS_MAX = 60_000;
const WATCH_SECONDS = 300;
/** Watches of the resources on the map last this long. A watch that does not end on time is known to be stuck. */
const MAP_WATCH_SECONDS = 5;
/** The length of a watch that is to show whether it has caught up. */
const CHECK_SECONDS = 1;
/** A change is overdue if a probe this many probes ago already found its revision. */
const OVERDUE_PROBES = 4;
const PAGE_OBJECTS = 2_000;
const OUTAGES_MAX = 500;

/** The resources whose changes a story tells. */
export const toldTypes: readonly string[] = ['pods', 'nodes'];

/** events.k8s.io serves the core group's Events again. */
const builtIn: readonly Resource[] = resourceTable.filter(
  ({ preferred, verbs, group }) => preferred && verbs.includes('watch') && group !== 'events.k8s.io',
);

/** A time in which the API served no consistent read. `toMs` is infinite while it lasts. */
export interface ApiOutage {
  reason: string;
  /** When the first read that failed was sent, and when it failed. */
  readonly fromMs: number;
  readonly failedMs: number;
  toMs: number;
}

/** How far a resource has been followed. */
interface Cursor {
  readonly resource: Resource;
  /** The revision is undefined if the resource must be listed. */
  revision: number | undefined;
  /** Whether the next watch is a short one. */
  isCheck: boolean;
}

/** Keeps a journal of all objects, from the oldest revision that the cluster still has. */
export class ObjectWatcher {
  journal: Journal;
  readonly times = new RevisionTimes();
  readonly outages: ApiOutage[] = [];
  /** When changes of pods or nodes were missed. */
  readonly gaps = new GapLog();
  /** Resources whose last lists or watches failed although the API answers, with the error. */
  readonly failures = new Map<string, string>();
  /** Resources of which the journal may lack changes: their watch still replays, has failed, or delivers late. */
  readonly behind = new Set<string>();
  /** Maps each resource to a time up to which its watch has delivered all changes. */
  readonly currentMs = new Map<string, number>();
  /** When each Lease was last seen to change, by its key. */
  readonly leasesHeardMs = new Map<string, number>();
  readonly #client: ApiClient;
  readonly #clock: Clock;
  readonly #watching: Watching;
  readonly #served = new Map<string, Resource>();
  /** The oldest revision that the store has not compacted, when last asked. */
  #storeOldest = 0;
  /** The revisions that the last probes found, newest first. */
  #probed: readonly number[] = [];
  /** Aborts to make every watch show that it is not stuck. */
  #check = { revision: 0, begin: new AbortController() };
  #past: { readonly revision: number; readonly objects: Promise<Objects> } | undefined;

  constructor(client: ApiClient, watching: Watching) {
    this.#client = client;
    this.#clock = watching.clock;
    this.#watching = watching;
    this.journal = this.#newJournal(0);
  }

  /** The newest revision, or 0 until the API has answered. */
  get revision(): number {
    return this.journal.head === 0 ? 0 : Math.max(this.journal.head, this.#probed[0] ?? 0);
  }

  get oldest(): number {
    return this.#watching.limits.asksStore ? Math.min(this.#storeOldest, this.journal.floor) : this.journal.floor;
  }

  /** The one that lasts. */
  get outage(): ApiOutage | undefined {
    const last = this.outages.at(-1);
    return last?.toMs === Number.POSITIVE_INFINITY ? last : undefined;
  }

  get #overdue(): number {
    return this.#probed[OVERDUE_PROBES - 1] ?? 0;
  }

  /** Probes the API with a consistent read, which fails without a quorum, and keeps one watch on each resource. */
  async run(signal: AbortSignal): Promise<void> {
    let stop = new AbortController();
    const watches = new Map<string, Promise<unknown>>();
    do {
      const askedMs = this.#clock.now();
      try {
        const head = this.revision;
        const revision = await this.#revision(signal);
        this.times.noteNewest(revision, askedMs);
        this.times.note(revision, this.#clock.now());
        // The revision goes back when the cluster is made anew.
        if (head === 0 || revision < head) {
          for (const type of watches.keys()) {
            this.behind.add(type);
          }
          stop.abort();
          await Promise.all(watches.values());
          watches.clear();
          stop = new AbortController();
          await this.#startOver(revision, signal);
        } else if (this.#watching.limits.asksStore && this.#storeOldest < this.journal.floor) {
          this.#storeOldest = await this.#findOldest(this.#storeOldest, revision, signal);
        }
        this.#noteAnswer(revision);
        for (const resource of [...builtIn, ...this.#customResources()]) {
          const type = qualified(resource);
          if (watches.has(type)) {
            continue;
          }
          const ended = this.#follow(resource, AbortSignal.any([signal, stop.signal]));
          // A definition may be created again.
          watches.set(type, builtIn.includes(resource) ? ended : ended.then(() => watches.delete(type)));
        }
      } catch (error) {
        this.#noteFailure(messageOf(error), askedMs);
      }
    } while (await pause(this.#clock, PROBE_EVERY_MS, signal));
    await Promise.all(watches.values());
  }

  async #startOver(revision: number, signal: AbortSignal): Promise<void> {
    this.#storeOldest = await this.#findOldest(1, revision, signal);
    if (this.journal.head > 0) {
      this.gaps.add("how pods and nodes changed, because the store's revision has gone back", 0, this.#clock.now());
    }
    this.journal = this.#newJournal(this.#storeOldest);
    this.behind.clear();
    this.currentMs.clear();
    this.failures.clear();
    this.leasesHeardMs.clear();
    this.#probed = [];
    this.#check.revision = revision;
    this.#past = undefined;
  }

  #newJournal(revision: number): Journal {
    const onChange = (change: Change) => {
      this.times.note(change.revision, this.#clock.now());
      const text = mapChange(change);
      const { item, slice } = subjectOf(change);
      if (text !== undefined) {
        this.#watching.tell({ text, subject: item.key, isDetail: slice !== undefined });
      }
    };
    return new Journal(revision, this.#watching.limits.characters, onChange);
  }

  #noteAnswer(revision: number): void {
    const { outage } = this;
    this.#probed = [revision, ...this.#probed].slice(0, OVERDUE_PROBES);
    // Watches may wait for a server that is gone. But some revisions are of no object, so this is only a suspicion.
    if (outage !== undefined || Math.max(this.journal.head, this.#check.revision) < this.#overdue) {
      this.#check.begin.abort();
      this.#check = { revision, begin: new AbortController() };
    }
    if (outage === undefined) {
      return;
    }
    outage.toMs = this.#clock.now();
    this.#watching.tell({ text: 'The API serves reads again' });
  }

  #noteFailure(reason: string, askedMs: number): void {
    if (this.outage !== undefined) {
      this.outage.reason = reason;
      return;
    }
    makeRoom(this.outages, OUTAGES_MAX);
    this.outages.push({ reason, fromMs: askedMs, failedMs: this.#clock.now(), toMs: Number.POSITIVE_INFINITY });
    this.#watching.tell({ text: 'The console’s reads fail' });
  }

  /**
   * The objects at a revision: from the journal, or else from the store's history.
   * @throws Refused if neither has it
   */
  async at(revision: number): Promise<Objects> {
    if (revision > this.revision) {
      throw new Refused(404, `There is no revision ${revision} yet. The newest is ${this.revision}.`);
    }
    const known = this.journal.at(revision);
    if (known !== undefined) {
      return known;
    }
    if (this.outage !== undefined && revision >= this.oldest) {
      throw new Refused(503, `Only the store has revision ${revision}, and the API does not answer.`);
    }
    if (revision >= this.oldest) {
      if (this.#past?.revision !== revision) {
        this.#past = { revision, objects: this.#listAll(revision) };
      }
      try {
        return await this.#past.objects;
      } catch (error) {
        this.#past = undefined;
        if (!isExpired(error)) {
          throw error;
        }
      }
    }
    const oldest = revision < this.oldest ? ` The oldest that is left is ${this.oldest}.` : '';
    if (!this.#watching.limits.asksStore) {
      throw new Refused(410, `The console no longer has revision ${revision}.${oldest}`);
    }
    throw new Refused(410, `Revision ${revision} has been compacted: the store has discarded its history.${oldest}`);
  }

  async #listAll(revision: number): Promise<Objects> {
    const served = [...this.#served.values()].filter(hasHistory);
    const lists = await Promise.all(served.map((resource) => this.#list(resource, revision, [])));
    return new Map(lists.flatMap(({ records }) => records.map((record) => [record.item.key, record] as const)));
  }

  async #revision(signal: AbortSignal, at?: number): Promise<number> {
    const list = (limit: AbortSignal) =>
      this.#client.list(resources.namespaces, { limit: 1, signal: limit, ...exactly(at) });
    return Number((await this.#within(PROBE_MS_MAX, [signal], list)).metadata.resourceVersion);
  }

  /** The API does not tell how far the store is compacted, so this is a binary search that tries `low` first. */
  async #findOldest(low: number, high: number, signal: AbortSignal): Promise<number> {
    let from = low;
    let to = high;
    for (let middle = from; from < to; middle = Math.floor((from + to) / 2)) {
      try {
        await this.#revision(signal, middle);
        to = middle;
      } catch (error) {
        if (!isExpired(error)) {
          throw error;
        }
        from = middle + 1;
      }
    }
    return from;
  }

  #customResources(): readonly Resource[] {
    return [...this.journal.latest.values()]
      .filter(({ resource }) => resource.resource === 'customresourcedefinitions')
      .flatMap(({ json }) => {
        const { group = '', names, scope, versions = [] } = (JSON.parse(json) as CustomResourceDefinition).spec ?? {};
        const servedVersions = versions.filter(({ served }) => served);
        const preferred = servedVersions.find(({ storage }) => storage) ?? servedVersions[0];
        const version = preferred?.name;
        const { plural: resource = '', kind = '' } = names ?? {};
        return version === undefined ? [] : [{ group, version, resource, kind, namespaced: scope === 'Namespaced' }];
      });
  }

  async #list(resource: Resource, at: number | undefined, signals: readonly AbortSignal[]) {
    const records: ObjectRecord[] = [];
    let page: object = exactly(at);
    for (;;) {
      const options = { ...page, limit: PAGE_OBJECTS, multiplexed: true };
      const list = (signal: AbortSignal) => this.#client.list(resource, { ...options, signal });
      const { items, metadata } = await this.#within(LIST_MS_MAX, signals, list);
      for (const object of items) {
        records.push(toRecord(resource, object));
      }
      if (!metadata.continue) {
        return { records, revision: Number(metadata.resourceVersion) };
      }
      page = { continue: metadata.continue };
    }
  }

  /** Lists at a past revision and watches from there, until the resource is no longer served. */
  async #follow(resource: Resource, signal: AbortSignal): Promise<void> {
    const { journal, behind, failures } = this;
    const type = qualified(resource);
    const cursor: Cursor = { resource, revision: undefined, isCheck: true };
    let listAt = hasHistory(resource) ? this.#storeOldest : undefined;
    let failuresInRow = 0;
    behind.add(type);
    while (!signal.aborted) {
      const startedMs = this.#clock.monotonicMs();
      try {
        if (cursor.revision === undefined) {
          const list = await this.#list(resource, listAt, [signal]);
          const { generation } = journal;
          journal.replace(type, list.revision, list.records);
          if (journal.generation !== generation) {
            this.#noteMissed(type);
          }
          this.#served.set(type, resource);
          cursor.revision = list.revision;
          if (resource.resource === 'leases') {
            this.leasesHeardMs.clear();
          }
        }
        const watchedMs = this.#clock.now();
        await this.#watch(cursor, signal);
        if (!behind.has(type)) {
          this.currentMs.set(type, watchedMs);
        }
        failures.delete(type);
        failuresInRow = 0;
        if (this.#clock.monotonicMs() - startedMs >= PROBE_EVERY_MS / 2) {
          continue;
        }
      } catch (error) {
        if (isNotFound(error)) {
          journal.replace(type, journal.head, []);
          this.#served.delete(type);
          failures.delete(type);
          behind.delete(type);
          this.currentMs.delete(type);
          return;
        }
        behind.add(type);
        cursor.isCheck = true;
        if (isExpired(error)) {
          // "too old resource version: 5 (90)" names the oldest revision that the watch cache has.
          const oldest = /\((\d+)\)$/.exec(messageOf(error))?.[1];
          listAt = oldest === undefined ? undefined : Number(oldest);
          cursor.revision = undefined;
          continue;
        }
        failuresInRow++;
        // After one failure, `behind` says enough.
        if (failuresInRow > 1 && !signal.aborted) {
          failures.set(type, messageOf(error));
        }
      }
      // During an outage of the API nothing is tried, and no single resource is blamed.
      for (;;) {
        const goesOn = await pause(this.#clock, PROBE_EVERY_MS, signal);
        if (!goesOn || this.outage === undefined) {
          break;
        }
        failures.delete(type);
      }
    }
  }

  /** A list has shown changes that no watch had. */
  #noteMissed(type: string): void {
    const fromMs = this.currentMs.get(type);
    if (fromMs === undefined || !toldTypes.includes(type)) {
      return;
    }
    this.gaps.add(`how and when ${type} changed while the console's watch was interrupted`, fromMs, this.#clock.now());
  }

  /**
   * One watch. A watch does not tell when it has replayed the past. So while that is in doubt the watches are short,
   * until one reaches the revision that was the newest at its start, or has nothing to tell.
   */
  async #watch(cursor: Cursor, signal: AbortSignal): Promise<void> {
    const { journal, behind, revision: newest } = this;
    const { resource, isCheck } = cursor;
    const type = qualified(resource);
    const usualSeconds = mapped.includes(type) ? MAP_WATCH_SECONDS : WATCH_SECONDS;
    const timeoutSeconds = isCheck ? CHECK_SECONDS : usualSeconds;
    const options = { resourceVersion: String(cursor.revision), allowWatchBookmarks: true, timeoutSeconds };
    const interrupt = isCheck ? signal : this.#check.begin.signal;
    let hasCaughtUp = true;
    await this.#within(timeoutSeconds * 1000 + PROBE_MS_MAX, [signal, interrupt], async (limit) => {
      try {
        for await (const event of this.#client.watch(resource, { ...options, signal: limit })) {
          cursor.revision = Number(event.object.metadata?.resourceVersion);
          hasCaughtUp = cursor.revision >= newest;
          if (event.type === 'BOOKMARK') {
            continue;
          }
          const record = toRecord(resource, event.object);
          journal.record(record.item.key, cursor.revision, event.type === 'DELETED' ? undefined : record);
          if (event.type === 'DELETED') {
            this.leasesHeardMs.delete(record.item.key);
          } else if (resource.resource === 'leases') {
            this.leasesHeardMs.set(record.item.key, this.#clock.now());
          }
          if (cursor.revision > this.#overdue) {
            continue;
          }
          behind.add(type);
          if (!isCheck) {
            return;
          }
        }
        if (!isCheck) {
          return;
        }
        if (hasCaughtUp) {
          behind.delete(type);
        } else {
          behind.add(type);
        }
      } catch (error) {
        if (!limit.aborted) {
          throw error;
        }
        if (!interrupt.aborted) {
          behind.add(type);
        }
      }
    });
    cursor.isCheck = behind.has(type) || interrupt.aborted;
  }

  #within<T>(ms: number, signals: readonly AbortSignal[], work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    return withTimeout(this.#clock, ms, (timeout) => work(AbortSignal.any([timeout, ...signals])));
  }
}

const exactly = (revision: number | undefined) =>
  revision === undefined ? {} : ({ resourceVersion: String(revision), resourceVersionMatch: 'Exact' } as const);
