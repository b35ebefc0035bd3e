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

interface Measured {
  readonly name: string;
  readonly queue: WorkQueue;
  /** How long each busy worker has had its key. */
  readonly runningMs: () => readonly number[];
}

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);
const longest = (values: readonly number[]): number => Math.max(0, ...values);
const runningSeconds = ({ runningMs }: Measured): readonly number[] => runningMs().map((ms) => ms / 1000);

export class QueueMetrics {
  readonly #queues: Measured[] = [];
  readonly #retries: QuickCounter;
  readonly #waits: QuickHistogram;
  readonly #work: QuickHistogram;

  constructor(metrics: Metrics) {
    const { registry } = metrics;
    metricAtScrape(metrics, 'counter', 'workqueue_adds_total', 'Total number of adds handled by workqueue', () =>
      this.#byName(({ queue }) => [queue.adds], sum),
    );
    metricAtScrape(metrics, 'gauge', 'workqueue_depth', 'Current depth of workqueue', () =>
      this.#byName(({ queue }) => [queue.depth], sum),
    );
    metricAtScrape(metrics, 'gauge', 'workqueue_unfinished_work_seconds', 'Time spent on keys that are not done', () =>
      this.#byName(runningSeconds, sum),
    );
    metricAtScrape(
      metrics,
      'gauge',
      'workqueue_longest_running_processor_seconds',
      'Longest time that a busy worker has had its key',
      () => this.#byName(runningSeconds, longest),
    );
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
  #byName(read: (queue: Measured) => readonly number[], combine: (values: readonly number[]) => number) {
    const groups = Map.groupBy(this.#queues, ({ name }) => name);
    return [...groups].map(([name, queues]) => ({ labels: { name }, value: combine(queues.flatMap(read)) }));
  }

  of(name: string, queue: WorkQueue, runningMs: Measured['runningMs'] = () => []): WorkerHooks {
    this.#queues.push({ name, queue, runningMs });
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
