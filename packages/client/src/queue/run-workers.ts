import { StatusError } from '@wherry/api';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import type { QueueMetrics } from './queue-metrics.ts';
import type { WorkQueue } from './work-queue.ts';

/** The result of a successful reconciliation, like controller-runtime's `reconcile.Result`. */
export interface Outcome {
  /** Reconcile the key again after this long, even if nothing changes. */
  readonly requeueAfterMs?: number | undefined;
}

export interface WorkersOptions {
  readonly name: string;
  readonly queue: WorkQueue;
  /** Number of keys that are reconciled concurrently. */
  readonly workers: number;
  readonly scope: Scope;
  readonly logger: Logger;
  /** Work queue metrics, and the clock that measures durations for them. */
  readonly metrics?: { readonly queues: QueueMetrics; readonly clock: Clock };
  /**
   * Reads the current state for a key and acts on it; it is not told which event queued the key. It is never called
   * concurrently for one key. If it throws, the key is retried with backoff, except for a TerminalError, which is
   * logged.
   */
  readonly reconcile: (key: string, signal: AbortSignal) => Promise<Outcome | undefined> | Promise<void>;
}

/** An error that a retry cannot fix. */
export class TerminalError extends Error {
  override readonly name = 'TerminalError';
}

/** Starts workers that reconcile the queue's keys until the scope closes. */
export function runWorkers(options: WorkersOptions): void {
  const { scope, queue, name, metrics } = options;
  const hooks = metrics?.queues.of(name, queue);
  scope.onClose(() => queue.close());
  scope.signal.addEventListener('abort', () => queue.close(), { once: true });
  for (let worker = 0; worker < options.workers; worker++) {
    scope.run(`${name} worker ${worker}`, async (signal) => {
      for (let key = await queue.take(); key !== undefined; key = await queue.take()) {
        const startedMs = metrics?.clock.monotonicMs() ?? 0;
        hooks?.taken(startedMs - (queue.addedMs(key) ?? startedMs));
        const isRetried = await processKey(options, key, signal);
        hooks?.done((metrics?.clock.monotonicMs() ?? 0) - startedMs, isRetried);
      }
    });
  }
}

/** @returns whether the key failed and was requeued */
async function processKey(options: WorkersOptions, key: string, signal: AbortSignal): Promise<boolean> {
  const { queue, reconcile, logger, name } = options;
  try {
    const outcome = await reconcile(key, signal);
    queue.forget(key);
    if (outcome?.requeueAfterMs !== undefined) queue.addAfter(key, outcome.requeueAfterMs);
    return false;
  } catch (error) {
    if (signal.aborted) return false;
    if (error instanceof TerminalError) {
      queue.forget(key);
      logger.error({ controller: name, key, err: error }, 'reconcile failed with a terminal error');
      return false;
    }
    const waitMs = queue.addRateLimited(key);
    // Conflict and NotFound are routine with optimistic concurrency and lagging caches.
    const isRoutine = error instanceof StatusError && (error.code === 409 || error.code === 404);
    logger[isRoutine ? 'debug' : 'warn']({ controller: name, key, err: error, waitMs }, 'reconcile failed, will retry');
    return true;
  } finally {
    queue.done(key);
  }
}
