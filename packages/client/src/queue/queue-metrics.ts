// The `workqueue_*` metrics for all queues of a process.
// Upstream: k8s.io/component-base/metrics/prometheus/workqueue/metrics.go.
import type { Metrics } from '@wherry/daemon';
import type { WorkQueue } from './work-queue.ts';

const workSeconds = [0.001, 0.01, 0.1, 1, 10];

export class QueueMetrics {
  readonly #adds: ReturnType<Metrics['counter']>;
  readonly #retries: ReturnType<Metrics['counter']>;
  readonly #depth: ReturnType<Metrics['gauge']>;
  readonly #work: ReturnType<Metrics['histogram']>;

  constructor(metrics: Metrics) {
    const labels = ['name'];
    this.#adds = metrics.counter('workqueue_adds_total', 'Total number of adds handled by workqueue', labels);
    this.#retries = metrics.counter('workqueue_retries_total', 'Total number of retries handled by workqueue', labels);
    this.#depth = metrics.gauge('workqueue_depth', 'Current depth of workqueue', labels);
    const help = 'How long in seconds processing an item from workqueue takes.';
    this.#work = metrics.histogram('workqueue_work_duration_seconds', help, workSeconds, labels);
  }

  /** @returns the hooks that a worker calls when it takes a key and when it is done with it */
  of(name: string, queue: WorkQueue): { taken(): void; done(tookMs: number, isRetried: boolean): void } {
    const adds = this.#adds.labels(name);
    const retries = this.#retries.labels(name);
    const depth = this.#depth.labels(name);
    const work = this.#work.labels(name);
    return {
      taken: () => {
        adds.inc();
        depth.set(queue.depth);
      },
      done: (tookMs, isRetried) => {
        work.observe(tookMs / 1000);
        if (isRetried) retries.inc();
        depth.set(queue.depth);
      },
    };
  }
}
