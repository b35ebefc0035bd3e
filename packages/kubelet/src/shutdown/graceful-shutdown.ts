// Graceful node shutdown: delays the machine's shutdown until its pods have terminated, critical pods last.
// Upstream: pkg/kubelet/nodeshutdown/nodeshutdown_manager_linux.go.

import { type Clock, type Logger, pause } from '@wherry/daemon';
import type { TerminationReason } from '../pods/plan/pod-status.ts';
import type { PodWorkers } from '../pods/pod-workers.ts';
import { type ShutdownGrace, shutdownWaves } from './plan/shutdown-order.ts';

/** Delays a machine's shutdown and reports when one begins. */
export interface ShutdownInhibitor {
  /** Calls back with true when a shutdown begins and with false when it is cancelled, until the signal aborts. */
  follow(onChange: (isShuttingDown: boolean) => void, signal: AbortSignal): Promise<void>;
  /**
   * Takes an inhibitor lock that delays a shutdown by at most `graceMs`.
   * @returns a function that releases it
   */
  hold(graceMs: number): Promise<() => void>;
}

export interface GracefulShutdownOptions {
  readonly inhibitor: ShutdownInhibitor;
  readonly grace: ShutdownGrace;
  readonly workers: Pick<PodWorkers, 'active' | 'evict' | 'isOver'>;
  readonly onChange: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

const MESSAGE = 'Pod was terminated in response to imminent node shutdown.';
const termination: TerminationReason = {
  reason: 'Terminated',
  message: MESSAGE,
  disruption: { reason: 'TerminationByKubelet', message: MESSAGE },
};
const POLL_MS = 100;
const RETRY_MS = 1_000;

export class GracefulShutdown {
  readonly #options: GracefulShutdownOptions;
  #ending: AbortController | undefined;

  constructor(options: GracefulShutdownOptions) {
    this.#options = options;
  }

  /** While true, the node admits no pod and is not ready. */
  get isShuttingDown(): boolean {
    return this.#ending !== undefined;
  }

  /** Takes the lock and watches for a shutdown. Starts over after a cancelled shutdown or a restart of logind. */
  async run(signal: AbortSignal): Promise<void> {
    const { inhibitor, grace, clock, logger } = this.#options;
    let hasWarned = false;
    do {
      let release: (() => void) | undefined;
      try {
        release = await inhibitor.hold(grace.allMs);
        const held = release;
        hasWarned = false;
        const round = new AbortController();
        const onChange = (isShuttingDown: boolean): void => {
          this.#changed(isShuttingDown, held, signal);
          // The shutdown was cancelled after the lock was released, so a new one is needed.
          if (!isShuttingDown) {
            round.abort();
          }
        };
        await inhibitor.follow(onChange, AbortSignal.any([signal, round.signal]));
      } catch (error) {
        if (!hasWarned) {
          logger.warn({ err: error }, 'cannot take the inhibitor lock: a shutdown will not wait for pods');
        }
        hasWarned = true;
      }
      // During a shutdown the lock is released once the pods have terminated.
      if (!this.isShuttingDown) {
        release?.();
      }
    } while (await pause(clock, RETRY_MS, signal));
  }

  #changed(isShuttingDown: boolean, release: () => void, signal: AbortSignal): void {
    const { logger, onChange } = this.#options;
    if (isShuttingDown === this.isShuttingDown) {
      return;
    }
    if (!isShuttingDown) {
      this.#ending?.abort();
      this.#ending = undefined;
      logger.info({}, 'the node shutdown was cancelled');
      onChange();
      return;
    }
    const ending = new AbortController();
    this.#ending = ending;
    logger.info({}, 'the node is shutting down');
    onChange();
    this.#terminatePods(AbortSignal.any([signal, ending.signal]))
      .catch((error: unknown) => logger.error({ err: error }, 'cannot terminate the pods before the node shuts down'))
      .finally(release);
  }

  async #terminatePods(signal: AbortSignal): Promise<void> {
    const { workers, grace, clock } = this.#options;
    for (const wave of shutdownWaves(workers.active(), grace)) {
      const untilMs = clock.monotonicMs() + wave.graceMs;
      const uids = wave.pods.map(({ metadata }) => metadata.uid);
      for (const uid of uids) {
        workers.evict(uid, termination, wave.graceMs);
      }
      while (!uids.every((uid) => workers.isOver(uid)) && clock.monotonicMs() < untilMs) {
        if (!(await pause(clock, POLL_MS, signal))) {
          return;
        }
      }
    }
  }
}
