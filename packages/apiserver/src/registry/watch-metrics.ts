import type { GroupResource, ServedResource } from '@wherry/api';
import { type Metrics, type Observer, onSeriesRemoval, QuickHistogram } from '@wherry/daemon';
import { getOrInsert } from '@wherry/formats';

/** 1 KiB to 128 KiB. */
const SIZE_BUCKETS = Array.from({ length: 8 }, (_, power) => 1024 * 2 ** power);

interface Sent {
  readonly labels: Readonly<Record<'group' | 'version' | 'resource', string>>;
  readonly sizes: Observer;
  count: number;
}

/** The metrics of watch events. One event may go to thousands of watchers, so recording it is only an addition. */
export class WatchMetrics {
  readonly #sizes;
  readonly #terminated;
  readonly #sent = new Map<string, Sent>();

  constructor(metrics: Metrics) {
    this.#sizes = new QuickHistogram(
      metrics.registry,
      'apiserver_watch_events_sizes',
      'Watch event size distribution in bytes',
      SIZE_BUCKETS,
    );
    this.#terminated = metrics.counter(
      'apiserver_terminated_watchers_total',
      'Counter of watchers closed due to unresponsiveness broken by resource type.',
      ['group', 'resource'],
    );
    const labelNames = ['group', 'version', 'resource'];
    const total = metrics.counter('apiserver_watch_events_total', 'Number of events sent in watch clients', labelNames);
    onSeriesRemoval(metrics.registry, (isGone) => {
      for (const [key, { labels }] of this.#sent) {
        if (isGone(labels, 'apiserver_watch_events_total')) {
          this.#sent.delete(key);
        }
      }
    });
    Object.assign(total, {
      collect: () => {
        total.reset();
        for (const { labels, count } of this.#sent.values()) {
          total.inc(labels, count);
        }
      },
    });
  }

  /** A watcher was closed because it did not keep up. */
  terminated({ group, resource }: GroupResource): void {
    this.#terminated.inc({ group, resource });
  }

  /** Returns the function to call with the size of each event that a watch on this resource sends. */
  of({ group, version, resource }: ServedResource): (sizeBytes: number) => void {
    const sent = getOrInsert(this.#sent, `${group}/${version}/${resource}`, () => {
      const labels = { group, version, resource };
      return { labels, sizes: this.#sizes.labels(labels), count: 0 };
    });
    return (sizeBytes) => {
      sent.count += 1;
      sent.sizes.observe(sizeBytes);
    };
  }
}
