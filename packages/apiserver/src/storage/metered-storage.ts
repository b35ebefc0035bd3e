import {
  type Clock,
  type Logger,
  type Metrics,
  onSeriesRemoval,
  QuickCounter,
  QuickHistogram,
  RepeatLimit,
  silentLogger,
} from '@wherry/daemon';
import { describeError } from '@wherry/formats';
import { resourceAt } from './resource-paths.ts';
import type {
  CompactionState,
  ListOptions,
  ReadOptions,
  Storage,
  StorageStatus,
  StorageWatch,
  StoredList,
  StoredValue,
  WatchOptions,
  WriteOptions,
  WriteOutcome,
} from './storage.ts';

export const DURATION_BUCKETS = [
  0.005, 0.025, 0.05, 0.1, 0.2, 0.4, 0.6, 0.8, 1, 1.25, 1.5, 2, 3, 4, 5, 6, 8, 10, 15, 20, 30, 45, 60,
] as const;
/** How long a scrape waits for the store's size. */
const SIZE_MS_MAX = 1_000;

/** etcd's client logs this for every call that fails, also if it does not try again. */
const CALL_FAILED = 'retrying of unary invoker failed';

interface Series {
  readonly labels: Readonly<Record<string, string>>;
  done(seconds: number): void;
  failed(): void;
}

/** Wraps a Storage with upstream's etcd_request_* metrics, and logs the calls that fail. */
export class MeteredStorage implements Storage {
  readonly #storage: Storage;
  readonly #clock: Clock;
  readonly #logger: Logger;
  /** The log is limited, because in an outage every request fails. */
  readonly #logLimit = new RepeatLimit({ burst: 50, refillMs: 1_000 });
  readonly #duration;
  readonly #total;
  readonly #errors;
  /** Cached by operation and resource, because every request updates them. */
  readonly #series = new Map<string, Series>();

  constructor(storage: Storage, clock: Clock, metrics: Metrics, logger: Logger = silentLogger) {
    this.#logger = logger;
    this.#storage = storage;
    this.#clock = clock;
    const labels = ['operation', 'group', 'resource'];
    const helpSuffix = 'for each operation and object type.';
    this.#duration = new QuickHistogram(
      metrics.registry,
      'etcd_request_duration_seconds',
      `Etcd request latency in seconds ${helpSuffix}`,
      DURATION_BUCKETS,
    );
    this.#total = new QuickCounter(metrics.registry, 'etcd_requests_total', `Etcd request counts ${helpSuffix}`);
    this.#errors = metrics.counter('etcd_request_errors_total', `Etcd failed request counts ${helpSuffix}`, labels);
    onSeriesRemoval(metrics.registry, (isGone) => {
      for (const [name, series] of this.#series) {
        if (isGone(series.labels, 'etcd_requests_total')) {
          this.#series.delete(name);
        }
      }
    });
    const size = metrics.gauge(
      'apiserver_storage_size_bytes',
      'Size of the storage database file physically allocated in bytes.',
      ['storage_cluster_id'],
    );
    Object.assign(size, { collect: async () => size.labels('etcd-0').set(await this.#sizeBytes()) });
  }

  get(key: string, options?: ReadOptions): Promise<StoredValue | undefined> {
    return this.#measured('get', key, this.#storage.get(key, options));
  }

  list(prefix: string, options: ListOptions): Promise<StoredList> {
    return this.#measured('list', prefix, this.#storage.list(prefix, options));
  }

  currentRevision(signal?: AbortSignal, prefix?: string): Promise<number> {
    return this.#measured('getCurrentResourceVersion', '', this.#storage.currentRevision(signal, prefix));
  }

  create(key: string, value: Uint8Array, options?: WriteOptions): Promise<WriteOutcome> {
    return this.#measured('create', key, this.#storage.create(key, value, options));
  }

  update(key: string, value: Uint8Array, expectedRevision: number, options?: WriteOptions): Promise<WriteOutcome> {
    return this.#measured('update', key, this.#storage.update(key, value, expectedRevision, options));
  }

  delete(key: string, expectedRevision: number, options?: WriteOptions): Promise<WriteOutcome> {
    return this.#measured('delete', key, this.#storage.delete(key, expectedRevision, options));
  }

  watch(prefix: string, startRevision: number, signal: AbortSignal, options?: WatchOptions): StorageWatch {
    return this.#storage.watch(prefix, startRevision, signal, options);
  }

  compact(revision: number): Promise<void> {
    return this.#storage.compact(revision);
  }

  compactIfFirst(last: CompactionState): Promise<CompactionState> {
    return this.#storage.compactIfFirst(last);
  }

  status(): Promise<StorageStatus> {
    return this.#storage.status();
  }

  close(): Promise<void> {
    return this.#storage.close();
  }

  async #measured<T>(operation: string, key: string, call: Promise<T>): Promise<T> {
    const series = this.#seriesOf(operation, key);
    const startMs = this.#clock.monotonicMs();
    try {
      return await call;
    } catch (error) {
      series.failed();
      const method = `/etcdserverpb.KV/${/^(get|list)/.test(operation) ? 'Range' : 'Txn'}`;
      const fields = this.#logLimit.admit(
        { method, err: describeError(error) },
        CALL_FAILED,
        this.#clock.monotonicMs(),
      );
      if (fields !== undefined) {
        this.#logger.warn(fields, CALL_FAILED);
      }
      throw error;
    } finally {
      series.done((this.#clock.monotonicMs() - startMs) / 1000);
    }
  }

  #seriesOf(operation: string, key: string): Series {
    const { group, resource } = resourceAt(key);
    const name = `${operation} ${group}/${resource}`;
    let series = this.#series.get(name);
    if (series === undefined) {
      const labels = { operation, group, resource };
      const duration = this.#duration.labels(labels);
      const total = this.#total.labels(labels);
      const errors = this.#errors.labels(labels);
      series = {
        labels,
        done: (seconds) => {
          duration.observe(seconds);
          total.inc();
        },
        failed: () => errors.inc(),
      };
      this.#series.set(name, series);
    }
    return series;
  }

  /** NaN, which graphs show as a gap, while the store does not respond. */
  #sizeBytes(): Promise<number> {
    const { promise, resolve } = Promise.withResolvers<number>();
    const unknown = () => resolve(Number.NaN);
    const timer = this.#clock.setTimer(SIZE_MS_MAX, unknown);
    this.#storage.status().then(({ sizeBytes }) => resolve(sizeBytes), unknown);
    return promise.finally(() => timer.cancel());
  }
}
