import type { Clock } from '@wherry/daemon';

/** The histogram buckets for operations on volumes, in seconds. */
export const STORAGE_BUCKETS = [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 15, 25, 50, 120, 300, 600];

/** Runs `work` and reports how long it took, also when it fails. */
export async function timed<T>(
  clock: Clock,
  work: () => Promise<T>,
  report: (seconds: number, failure: { readonly error: unknown } | undefined) => void,
): Promise<T> {
  const startMs = clock.monotonicMs();
  let failure: { readonly error: unknown } | undefined;
  try {
    return await work();
  } catch (error) {
    failure = { error };
    throw error;
  } finally {
    report((clock.monotonicMs() - startMs) / 1000, failure);
  }
}
