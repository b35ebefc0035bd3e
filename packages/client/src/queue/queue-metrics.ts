// The `workqueue_*` metrics for all queues of a process.
// Upstream: k8s.io/component-base/metrics/prometheus/workqueue/metrics.go.
import { exponentialBuckets, type Metrics, metricAtScrape, QuickCounter, QuickHistogram } from '@wherry/daemon';
import type { WorkQueue } from './work-queue.ts';

const BUCKETS = exponentialBuckets(1e-8, 10, 10);

/** What a worker calls when it takes a key and when it is done with it. */
interface WorkerHooks {
  taken(waitedMs?: number): void;
  done(tookMs: number, isRetried: boolean): void;
}

export class QueueMetrics {
  readonly #queues: { readonly name: string; readonly queue: WorkQueue }[] = [];
  readonly #retries: QuickCounter;
  readonly #waits: QuickHistogram;
  readonly #work: QuickHistogram;

  constructor(metrics: Metrics) {
    const { registry } = metrics;
    metricAtScrape(metrics, 'counter', 'workqueue_adds_total', 'Total number of adds handled by workqueue', () =>
      this.#sumByName('adds'),
    );
    metricAtScrape(metrics, 'gauge', 'workqueue_depth', 'Current depth of workqueue', () => this.#sumByName('depth'));
    this.#retries = new QuickCounter(
      registry,
      'workqueue_retries_total',
      'Total number of retries handled by workqueue',
    );
    this.#waits = new QuickHistogram(
      registry,
      'workqueue_queue_duration_seconds',
      'How long in seconds an item stays in workqueue before being requested.',
      BUCKETS,
    );
    this.#work = new QuickHistogram(
      registry,
      'workqueue_work_duration_seconds',
      'How long in seconds processing an item from workqueue takes.',
      BUCKETS,
    );
  }

  /** Queues that share a name share a series. */
  #sumByName(field: 'adds' | 'depth') {
    const sums = new Map<string, number>();
    for (const { name, queue } of this.#queues) sums.set(name, (sums.get(name) ?? 0) + queue[field]);
    return [...sums].map(([name, value]) => ({ labels: { name }, value }));
  }

  of(name: string, queue: WorkQueue): WorkerHooks {
    this.#queues.push({ name, queue });
    const retries = this.#retries.labels({ name });
    const waits = this.#waits.labels({ name });
    const work = this.#work.labels({ name });
    return {
      taken: (waitedMs = 0) => waits.observe(waitedMs / 1000),
      done: (tookMs, isRetried) => {
        work.observe(tookMs / 1000);
        retries.inc(isRetried ? 1 : 0);
      },
    };
  }
}
