import { StatusError } from '@wherry/api';
import { type Clock, declareWait, type Logger, logWaitFromNow, type Scope, type WaitName } from '@wherry/daemon';
import { awaitedAfter } from './awaited.ts';
import type { QueueMetrics } from './queue-metrics.ts';
import type { WorkQueue } from './work-queue.ts';

const BACK_OFF = declareWait({
  id: 'work-queue-back-off',
  kind: 'retry',
  reason: 'a controller backed off after a failure',
  upstream: {
    source: 'staging/src/k8s.io/client-go/util/workqueue/default_rate_limiters.go, DefaultTypedControllerRateLimiter',
    length: '5 ms, doubling up to 1,000 s; for all keys together 10 a second after 100',
  },
  standing: { kind: 'checked', experiment: 'controller-back-off' },
});

/** The result of a successful reconciliation, like controller-runtime's `reconcile.Result`. */
export interface Outcome {
  /** Reconcile the key again after this long, even if nothing changes. */
  readonly requeueAfterMs?: number | undefined;
  /** Names that wait for the log. `ms` is its whole length, if it began before this reconciliation. */
  readonly waitsFor?: (WaitName & { readonly ms?: number }) | undefined;
}

export interface WorkersOptions {
  readonly name: string;
  readonly queue: WorkQueue;
  /** Number of keys that are reconciled concurrently. */
  readonly workers: number;
  readonly scope: Scope;
  readonly logger: Logger;
  /** Work queue metrics, and the clock that measures durations for them. Their label is `name` by default. */
  readonly metrics?: { readonly queues: QueueMetrics; readonly clock: Clock; readonly queueName?: string };
  /** Logs a failure that will be retried, in the place of the general message. */
  readonly logFailure?: (key: string, error: unknown) => void;
  /** The declaration under which a back-off is logged. By default it is that of client-go's default rate limiter. */
  readonly backOff?: WaitName | undefined;
  /** After this many retries a key waits for the next change. By default it is retried until it succeeds. */
  readonly retriesMax?: number | undefined;
  /** Logs the failure after which a key is not retried any more. */
  readonly logDropped?: (key: string, error: unknown) => void;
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
  const nowMs = (): number => metrics?.clock.monotonicMs() ?? 0;
  /** When each busy worker took its key. */
  const busySinceMs = new Map<number, number>();
  const runningMs = (): readonly number[] => [...busySinceMs.values()].map((sinceMs) => nowMs() - sinceMs);
  const hooks = metrics?.queues.of(metrics.queueName ?? name, queue, runningMs);
  scope.onClose(() => queue.close());
  scope.signal.addEventListener('abort', () => queue.close(), { once: true });
  for (let worker = 0; worker < options.workers; worker++) {
    scope.run(`${name} worker ${worker}`, async (signal) => {
      for (let key = await queue.take(); key !== undefined; key = await queue.take()) {
        const startedMs = nowMs();
        busySinceMs.set(worker, startedMs);
        hooks?.taken(startedMs - (queue.addedMs(key) ?? startedMs));
        const isRetried = await processKey(options, key, signal);
        busySinceMs.delete(worker);
        hooks?.done(nowMs() - startedMs, isRetried);
      }
    });
  }
}

/** @returns whether the key was requeued with a delay, which upstream counts as a retry whatever the reason */
async function processKey(options: WorkersOptions, key: string, signal: AbortSignal): Promise<boolean> {
  const { queue, reconcile, logger, name } = options;
  try {
    const outcome = await reconcile(key, signal);
    queue.forget(key);
    if (outcome?.requeueAfterMs !== undefined) {
      queue.addAfter(key, outcome.requeueAfterMs);
    }
    return outcome?.requeueAfterMs !== undefined;
  } catch (error) {
    if (signal.aborted) {
      return false;
    }
    if (error instanceof TerminalError) {
      queue.forget(key);
      logger.error({ controller: name, key, err: error }, 'reconcile failed with a terminal error');
      return false;
    }
    if (options.retriesMax !== undefined && queue.failures(key) >= options.retriesMax) {
      queue.forget(key);
      options.logDropped?.(key, error);
      return false;
    }
    const waitMs = queue.addRateLimited(key);
    const awaits = awaitedAfter(error, key.split('/')[0]);
    logWaitFromNow(logger, { ...(options.backOff ?? BACK_OFF), awaits, ms: waitMs, controller: name, key });
    // Conflict and NotFound are routine with optimistic concurrency and lagging caches.
    const isRoutine = error instanceof StatusError && (error.code === 409 || error.code === 404);
    const fields = { controller: name, key, err: error, waitMs };
    if (!isRoutine && options.logFailure !== undefined) {
      options.logFailure(key, error);
    } else {
      logger[isRoutine ? 'debug' : 'warn'](fields, 'reconcile failed, will retry');
    }
    return true;
  } finally {
    queue.done(key);
  }
}
