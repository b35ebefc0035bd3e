// Upstream: k8s.io/apiserver/pkg/admission/metrics/metrics.go.

import { type Clock, type Metrics, type Observer, QuickHistogram } from '@wherry/daemon';
import type { Operation } from './operation.ts';

export type AdmissionStep = 'admit' | 'validate';

const BUCKETS = [0.005, 0.025, 0.1, 0.5, 1, 2.5];

/** The series of one plugin or step. */
export class Stopwatch {
  readonly #histogram: QuickHistogram;
  readonly #labels: Readonly<Record<string, string>>;
  readonly #passed: Partial<Record<Operation, Observer>> = {};

  constructor(histogram: QuickHistogram, labels: Readonly<Record<string, string>>) {
    this.#histogram = histogram;
    this.#labels = labels;
  }

  passed(operation: Operation, ms: number): void {
    this.#passed[operation] ??= this.#histogram.labels({ ...this.#labels, operation, rejected: 'false' });
    this.#passed[operation].observe(ms / 1000);
  }

  rejected(operation: Operation, ms: number): void {
    this.#histogram.labels({ ...this.#labels, operation, rejected: 'true' }).observe(ms / 1000);
  }
}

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

  ofPlugin(name: string, type: AdmissionStep): Stopwatch {
    return new Stopwatch(this.#plugins, { name, type });
  }

  ofStep(type: AdmissionStep): Stopwatch {
    return new Stopwatch(this.#steps, { type });
  }
}
