import { isNamespaceTerminating } from '@wherry/api';

/** Most concurrent requests of one reconcile; each holds a connection. */
export const PARALLEL_MAX = 32;

export interface BatchResult {
  readonly attempted: number;
  readonly succeeded: number;
  /** The first failure. Later batches were not attempted. */
  readonly failure: unknown;
  readonly failed: boolean;
}

/** Fewer objects are reconciled at once. */
const BATCHED_OBJECTS_MIN = 50;
const BATCH_MS_PER_OBJECT = 0.5;
const BATCH_MS_MAX = 500;

/**
 * How long updates are collected for a reconcile that reads this many objects, such as the pods of a ReplicaSet. A
 * reconcile for each update would cost the square of their number, and a status write each time.
 */
export function batchMs(objects: number): number {
  return objects < BATCHED_OBJECTS_MIN ? 0 : Math.min(BATCH_MS_MAX, objects * BATCH_MS_PER_OBJECT);
}

/**
 * Calls `act` for 0 … count-1 in batches of 1, 2, 4, … and stops after a batch with a failure (upstream's
 * slowStartBatch). An exceeded quota or an invalid template then costs one request instead of hundreds.
 */
export async function slowStart(
  count: number,
  act: (index: number) => Promise<void>,
  parallelMax = PARALLEL_MAX,
): Promise<BatchResult> {
  let done = 0;
  let succeeded = 0;
  for (let size = 1; done < count; size *= 2) {
    const first = done;
    const indexes = Array.from({ length: Math.min(size, count - done) }, (_, offset) => first + offset);
    const results = await settleEach(indexes, act, parallelMax);
    done += indexes.length;
    succeeded += results.filter((result) => result.status === 'fulfilled').length;
    const failure = results.find((result) => result.status === 'rejected');
    if (failure !== undefined) {
      return { attempted: done, succeeded, failure: failure.reason, failed: true };
    }
  }
  return { attempted: done, succeeded, failure: undefined, failed: false };
}

/** Throws the failure of a slow start, unless the namespace is terminating and so rejects all creations. */
export function throwIfFailed({ failed, failure }: Pick<BatchResult, 'failed' | 'failure'>): void {
  if (failed && !isNamespaceTerminating(failure)) {
    throw failure;
  }
}

/** Calls `act` for every item with bounded concurrency. Waits for all calls, then throws the first failure. */
export async function forEachConcurrently<T>(
  items: readonly T[],
  act: (item: T) => Promise<unknown>,
  parallelMax = PARALLEL_MAX,
): Promise<void> {
  const failure = (await settleEach(items, act, parallelMax)).find((result) => result.status === 'rejected');
  if (failure !== undefined) {
    throw failure.reason;
  }
}

async function settleEach<T>(
  items: readonly T[],
  act: (item: T) => Promise<unknown>,
  parallelMax: number,
): Promise<readonly PromiseSettledResult<unknown>[]> {
  const results: PromiseSettledResult<unknown>[] = [];
  const left = items.values();
  const worker = async (): Promise<void> => {
    for (const item of left) {
      try {
        results.push({ status: 'fulfilled', value: await act(item) });
      } catch (reason) {
        results.push({ status: 'rejected', reason });
      }
    }
  };
  await Promise.all(Array.from({ length: Math.min(parallelMax, items.length) }, worker));
  return results;
}
