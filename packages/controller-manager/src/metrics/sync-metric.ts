import { statusErrorOf } from '@wherry/api';
import { exponentialBuckets } from '@wherry/daemon';
import type { SyncContext } from '../runtime/sync-context.ts';

interface SyncMetricOptions<Label extends string> {
  readonly counter: string;
  readonly histogram: string;
  /** What is counted, in the plural. */
  readonly what: string;
  readonly labels: readonly Label[];
  /**
   * The first of 15 buckets that double.
   * @default 0.001
   */
  readonly firstBucketSeconds?: number;
}

/** Starts a measurement. The function that it returns ends it. */
export type SyncMetric<Label extends string> = () => (labels: Readonly<Record<Label, string>>) => void;

/** A counter and a histogram of durations with the same labels, as several of upstream's controllers have. */
export function syncMetric<Label extends string>(
  { metrics, clock }: Pick<SyncContext, 'metrics' | 'clock'>,
  { counter, histogram, what, labels, firstBucketSeconds = 0.001 }: SyncMetricOptions<Label>,
): SyncMetric<Label> {
  const count = metrics.counter(counter, `Number of ${what}`, labels);
  const buckets = exponentialBuckets(firstBucketSeconds, 2, 15);
  const durations = metrics.histogram(histogram, `Duration of ${what} in seconds`, buckets, labels);
  return () => {
    const startMs = clock.monotonicMs();
    return (values) => {
      count.inc(values);
      durations.observe(values, (clock.monotonicMs() - startMs) / 1000);
    };
  };
}

/** Measures some writes by the status code of the first that fails, as upstream's publishers do. */
export async function measureByCode(start: SyncMetric<'code'>, write: () => Promise<void>): Promise<void> {
  const end = start();
  try {
    await write();
  } catch (error) {
    end({ code: String(statusErrorOf(error)?.code ?? 500) });
    throw error;
  }
  end({ code: '200' });
}
