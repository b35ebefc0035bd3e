// Upstream: k8s.io/apiserver/pkg/admission/metrics/metrics.go.
import { type Clock, type Metrics, type Observer, QuickHistogram } from '@wherry/daemon';
import type { Operation } from './chain.ts';

export type AdmissionStep = 'admit' | 'validate';

/** Records the time since `sinceMs` and whether the request was rejected. Returns the current time. */
export type Stopwatch = (operation: Operation, sinceMs: number, rejected: boolean) => number;

const BUCKETS = [0.005, 0.025, 0.1, 0.5, 1, 2.5];
const operations: readonly Operation[] = ['CREATE', 'UPDATE', 'DELETE', 'CONNECT'];

/** Latency of each admission plugin, and of the mutating and validating steps as a whole. */
export class AdmissionMetrics {
  readonly #plugins: QuickHistogram;
  readonly #steps: QuickHistogram;
  readonly #clock: Clock;

  constructor({ registry }: Metrics, clock: Clock) {
    this.#clock = clock;
    const details = 'broken out for each operation and API resource and';
    this.#plugins = new QuickHistogram(
      registry,
      'apiserver_admission_controller_admission_duration_seconds',
      `Admission controller latency histogram in seconds, identified by name and ${details} type (validate or admit).`,
      BUCKETS,
    );
    this.#steps = new QuickHistogram(
      registry,
      'apiserver_admission_step_admission_duration_seconds',
      `Admission sub-step latency histogram in seconds, ${details} step type (validate or admit).`,
      BUCKETS,
    );
  }

  now(): number {
    return this.#clock.monotonicMs();
  }

  /** Call once per plugin. */
  ofPlugin(name: string, type: AdmissionStep): Stopwatch {
    return this.#stopwatch(this.#plugins, { name, type });
  }

  ofStep(type: AdmissionStep): Stopwatch {
    return this.#stopwatch(this.#steps, { type });
  }

  #stopwatch(histogram: QuickHistogram, labels: Readonly<Record<string, string>>): Stopwatch {
    const observers = new Map<Operation, readonly [Observer, Observer]>(
      operations.map((operation) => {
        const observer = (rejected: string) => histogram.labels({ ...labels, operation, rejected });
        return [operation, [observer('false'), observer('true')]];
      }),
    );
    return (operation, sinceMs, rejected) => {
      const nowMs = this.#clock.monotonicMs();
      observers.get(operation)?.[rejected ? 1 : 0].observe((nowMs - sinceMs) / 1000);
      return nowMs;
    };
  }
}
