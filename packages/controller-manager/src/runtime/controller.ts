// The loop that every controller runs: informers → keys in a queue → a `Reconciler`.
//
// The problem. A controller can crash between any two writes, miss events, and read caches that lag. One that reacts to
// events ("a pod was deleted, so create one") is wrong for good after the first that it misses.
//
// The idea. Events only say where to look. The reconciler compares the desired state with the actual one, and takes a
// step to close the gap. A restart, a retry and an ordinary change are then all the same case. A controller is just:
//
//   const { controller } = context;                                 // made from its descriptor in controllers.ts
//   controller.watchPrimary(sets);                                  // a set has changed: look at it
//   controller.watch(pods, (change) => ownerKeys(change, …));       // a pod has changed: look at its set
//   controller.run([sets, pods], async (key, sync) => { … });
//
// The invariant. A key is reconciled only when the caches are complete and show this controller's own writes for it,
// unless they lag by five minutes and it has no `consistencyGate`. Otherwise it would not see the pods that it has just
// created, and create them again: `wherry lab run cache-lags --simulate --bug ignore-own-writes`.
//
// Upstream: controller-runtime's pkg/reconcile/reconcile.go and pkg/internal/controller/controller.go.

import { type ApiObject, objectKey } from '@wherry/api';
import {
  type BackoffLimits,
  type Change,
  type Informer,
  logPlan,
  type Outcome,
  OwnWrites,
  runWorkers,
  WorkQueue,
} from '@wherry/client';
import { type Logger, logWait, logWaitFromNow, type WaitName } from '@wherry/daemon';
import { RequeueWaits } from './requeue-waits.ts';
import { type Action, Sync } from './sync.ts';
import type { SyncContext } from './sync-context.ts';
import { logFailedSync, type Words } from './upstream-words.ts';
import { FIRST_LISTS, SLOW_REQUESTS, START_INTERVAL } from './waits.ts';

/**
 * Moves the cluster towards the desired state of one key, usually an object's `namespace/name`. It reads the caches,
 * calls the pure function in `plan.ts`, and writes the result to the API server.
 *
 * The `Controller` guarantees:
 * - It is level-based. A call gets only the key, not the event that queued it, and several events may be merged into
 *   one call. The object may be gone by then.
 * - Calls for one key never overlap. A key that is queued during its call is reconciled again afterwards.
 * - The first call comes after the informers passed to `run` have synced.
 * - The caches include the writes recorded for this key in `ownWrites`; until then the call is deferred, for at most
 *   five minutes unless `awaitsOwnWrites`. This replaces upstream's expectations. Other writers' changes may still be missing.
 *
 * A reconciler must:
 * - be idempotent, and safe to interrupt after any write, because a new leader starts from the API objects alone;
 * - write through `sync`, which records each write in `ownWrites`, and log the writes with `sync.logPlan`;
 * - never modify cached objects, which all controllers share;
 * - confirm with the API server before an irreversible action that rests on an object's absence from a cache.
 *
 * Its result decides the next call:
 * - `undefined`: none until a watch queues the key. There is no periodic resync.
 * - `{ requeueAfterMs }`: after that delay at the latest. `waitsFor` names the delay for the lab.
 * - A thrown error: a line in the log, and a retry with exponential back-off for the key, until a call succeeds or
 *   `retriesMax` is reached.
 * - A thrown `TerminalError`: it is logged and not retried.
 */
export type Reconciler = (key: string, sync: Sync) => Promise<Outcome | undefined>;

export interface RuntimeContext extends SyncContext {
  readonly parts?: ControllerParts | undefined;
  /** The retries of a work queue, from those that its controller asks for. */
  retriesOf(own: Retries | undefined): Retries;
}

export interface Retries extends BackoffLimits {
  /** After this many retries, upstream's controller drops a key, and its object stays as it is until it changes. */
  readonly retriesMax?: number | undefined;
  /** The declaration under which a back-off is logged, if it is not that of every work queue. */
  readonly backOff?: WaitName;
}

export interface ControllerSettings {
  readonly name: string;
  /** @default 1 */
  readonly workers?: number | undefined;
  readonly retries?: Retries;
  readonly words?: Words;
  /** The controller's share of `--controller-start-interval`. */
  readonly startDelayMs?: number;
  /** The wait for the caches to show what the controller has created or updated has no limit. */
  readonly awaitsOwnWrites?: boolean;
  /** How the log names a key that means nothing to its reader. */
  readonly describe?: (key: string) => string;
}

/** How long a key waits before it is queued. A delay with a name is logged, so that the lab can explain it. */
export type Delay = number | (WaitName & { readonly ms: number });

/** Classes that `--bug` replaces. */
export interface ControllerParts {
  readonly OwnWrites?: typeof OwnWrites;
  readonly Sync?: typeof Sync;
}

/** Limits the length of a log line for a very large workload. Callers list the owner first, so it is always kept. */
const LOGGED_INPUTS_MAX = 100;
const LOGGED_CAUSES_MAX = 8;
/** A reconcile that takes longer is logged as a wait. */
const SLOW_MS = 500;
/** A timer may fire this much before its tick. */
const EARLY_MS = 5;

/** Maps watch events to keys in a work queue, and runs a `Reconciler` on them. */
export class Controller {
  readonly queue: WorkQueue;
  readonly ownWrites: OwnWrites;
  readonly logger: Logger;
  readonly name: string;
  readonly settings: ControllerSettings;
  /** Called when a key must wait until the caches show its own writes. */
  onDeferred: ((key: string) => void) | undefined;
  readonly #context: RuntimeContext;
  /** The resourceVersions of the changes that queued each waiting key. */
  readonly #queuedCauses = new Map<string, string[]>();
  /** The causes of each key that is being reconciled, moved here from `#queuedCauses`, and when that began. */
  readonly #active = new Map<string, { readonly causes: readonly string[]; readonly startedMs: number }>();
  readonly #retries: Retries;
  readonly #waits: RequeueWaits;
  readonly #mayStartMs: number;
  #startedMs: number | undefined;

  constructor(context: RuntimeContext, settings: ControllerSettings) {
    this.settings = settings;
    this.#context = context;
    this.name = settings.name;
    this.logger = context.logger.child({ controller: settings.name });
    this.#waits = new RequeueWaits(context.clock);
    this.#mayStartMs = context.clock.monotonicMs() + (settings.startDelayMs ?? 0);
    this.#retries = context.retriesOf(settings.retries);
    this.queue = new WorkQueue(context.clock, this.#retries);
    this.ownWrites = new (context.parts?.OwnWrites ?? OwnWrites)(
      context.clock,
      this.logger,
      (key) => this.queue.add(key),
      settings.awaitsOwnWrites,
    );
  }

  /**
   * Queues the keys that `keysOf` returns for each cached object and each later change (controller-runtime's Watches).
   * @param delayOf how long a key waits for further changes
   */
  watch<T extends ApiObject>(
    informer: Informer<T>,
    keysOf: (change: Change<T>) => Iterable<string | undefined>,
    delayOf?: (key: string, change: Change<T>) => Delay,
  ): void {
    const stop = informer.onChange((change) => {
      for (const key of keysOf(change)) {
        if (key !== undefined) {
          this.enqueue(key, change.object, delayOf?.(key, change));
        }
      }
    });
    this.#context.scope.onClose(stop);
  }

  /** Queues each object's own key (controller-runtime's For). */
  watchPrimary(informer: Informer<ApiObject>): void {
    this.watch(informer, (change) => [change.key]);
  }

  /** Logs each deletion of an object, for the controllers that do so upstream. The object's key is logged as `field`. */
  logDeletions(informer: Informer<ApiObject>, field: string, message: string): void {
    const stop = informer.onChange(({ kind, key }) => {
      if (kind === 'deleted') {
        this.logger.info({ [field]: key }, message);
      }
    });
    this.#context.scope.onClose(stop);
  }

  /** Queues a key, and remembers the changed object as the cause for the plan log. */
  enqueue(key: string, changed: ApiObject | undefined, delay: Delay = 0): void {
    const version = changed?.metadata?.resourceVersion;
    const causes = this.#queuedCauses.get(key) ?? [];
    if (version !== undefined && causes.length < LOGGED_CAUSES_MAX) {
      this.#queuedCauses.set(key, [...causes, version]);
    }
    if (typeof delay === 'number') {
      this.queue.addAfter(key, delay);
      return;
    }
    if (delay.ms > 0 && !this.queue.isDueWithin(key, delay.ms)) {
      const startedBy = version === undefined ? this.#active.get(key)?.causes : [version];
      logWaitFromNow(this.logger, { ...delay, controller: this.name, key, causes: startedBy });
    }
    this.queue.addAfter(key, delay.ms);
  }

  /** Waits until the controller may start, and `informers` have synced. A loop beside the workers calls this too. */
  async started(informers: readonly Informer<ApiObject>[], signal: AbortSignal): Promise<void> {
    const { clock } = this.#context;
    const delayMs = this.#mayStartMs - clock.monotonicMs();
    if (delayMs > 0) {
      logWaitFromNow(this.logger, { ...START_INTERVAL, ms: delayMs, controller: this.name });
      await clock.sleep(delayMs, signal);
    }
    const askedMs = clock.monotonicMs();
    await Promise.all(informers.map((informer) => informer.synced(signal)));
    logWait(this.logger, { ...FIRST_LISTS, ms: clock.monotonicMs() - askedMs, controller: this.name });
    this.#startedMs ??= clock.monotonicMs();
  }

  /**
   * The time until the next tick of a loop that began with the controller, as upstream's resyncs do. A key that is
   * requeued for that time needs no such loop. The first tick is the start, so before it the result is 0.
   * @returns undefined for a period of 0, which turns a resync off
   */
  untilTickMs(periodMs: number): number | undefined {
    if (periodMs <= 0) {
      return undefined;
    }
    if (this.#startedMs === undefined) {
      return 0;
    }
    const runningMs = this.#context.clock.monotonicMs() - this.#startedMs;
    const ticks = Math.floor((runningMs + EARLY_MS) / periodMs) + 1;
    return ticks * periodMs - runningMs;
  }

  /** Starts the workers once `informers` have synced: a plan made from a partial cache would undo what it cannot see. */
  run(informers: readonly Informer<ApiObject>[], reconcile: Reconciler): void {
    const { scope, queues, clock, logger } = this.#context;
    const { name, workers = 1, words } = this.settings;
    scope.run(`start ${name}`, async (signal) => {
      await this.started(informers, signal);
      if (informers.length > 0) {
        this.logger.info({}, 'Caches are synced');
      }

      runWorkers({
        name,
        queue: this.queue,
        workers,
        scope,
        logger,
        metrics: { queues, clock, queueName: words?.queue ?? name },
        logFailure: (key, error) => this.logFailure(key, error),
        retriesMax: this.#retries.retriesMax,
        backOff: this.#retries.backOff,
        logDropped: (key, err) =>
          logger.warn({ controller: name, key, err }, words?.dropped ?? 'retried several times'),
        reconcile: async (key, workerSignal) => {
          // OwnWrites queues the key again when the caches have caught up.
          if (!this.ownWrites.settled(key)) {
            this.onDeferred?.(key);
            return undefined;
          }

          const causes = this.#queuedCauses.get(key) ?? [];
          this.#active.set(key, { causes, startedMs: clock.monotonicMs() });
          this.#queuedCauses.delete(key);
          try {
            const sync = new (this.#context.parts?.Sync ?? Sync)(this.#context, this, key, workerSignal);
            const outcome = await reconcile(key, sync);
            this.#waits.note(key, outcome, causes);
            return outcome;
          } finally {
            this.#active.delete(key);
          }
        },
      });
    });
  }

  /** Logs a failed sync. A reconciler calls this only for an error that it does not throw. */
  logFailure(key: string, error: unknown): void {
    const { words = {}, describe } = this.settings;
    logFailedSync(this.#context.logger, this.name, words, describe?.(key) ?? key, error);
  }

  /**
   * Logs the inputs, the reason and the writes of a reconcile for `wherry why`; nothing if there were no writes.
   * @param queueKey the key in the queue, if it differs from the one shown to users
   */
  logPlan(key: string, inputs: readonly ApiObject[], why: string, actions: readonly Action[], queueKey = key): void {
    if (actions.length === 0) {
      return;
    }
    const wait = this.#waits.takeExpired(queueKey);
    if (wait !== undefined) {
      logWait(this.logger, { ...wait, controller: this.name, key });
    }
    const active = this.#active.get(queueKey);
    const tookMs = this.#context.clock.monotonicMs() - (active?.startedMs ?? Number.POSITIVE_INFINITY);
    if (tookMs > SLOW_MS) {
      logWait(this.logger, { ...SLOW_REQUESTS, ms: tookMs, controller: this.name, key });
    }
    const versions = inputs.slice(0, LOGGED_INPUTS_MAX).map((input) => ({
      key: objectKey(input),
      resourceVersion: input.metadata?.resourceVersion,
    }));
    logPlan(this.logger, {
      controller: this.name,
      key,
      inputs: versions,
      wokenBy: active?.causes,
      why,
      actions,
    });
  }
}
