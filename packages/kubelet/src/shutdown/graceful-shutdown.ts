// Ends the pods of a machine that goes off, in their order, while the machine waits.
import { type Clock, type Logger, pause } from '@wherry/daemon';
import type { PodVerdict } from '../pods/pod-environment.ts';
import type { PodWorkers } from '../pods/pod-workers.ts';
import { type ShutdownGrace, shutdownWaves } from './plan/shutdown-order.ts';

/** The machine, as far as it tells and can be asked to wait. */
export interface Machine {
  /** Calls back with true when it is about to go off, and with false when it stays after all; until the signal. */
  follow(onChange: (isGoingOff: boolean) => void, signal: AbortSignal): Promise<void>;
  /** From now on it waits, at most as long as is told, until the function is called. */
  hold(graceMs: number): Promise<() => void>;
}

export interface GracefulShutdownOptions {
  readonly machine: Machine;
  readonly grace: ShutdownGrace;
  readonly workers: Pick<PodWorkers, 'active' | 'evict' | 'isOver'>;
  readonly onChange: () => void;
  readonly clock: Clock;
  readonly logger: Logger;
}

const message = 'Pod was terminated in response to imminent node shutdown.';
const verdict: PodVerdict = {
  reason: 'Terminated',
  message,
  disruption: { reason: 'TerminationByKubelet', message },
};
const lookMs = 100;
const retryMs = 1_000;

export class GracefulShutdown {
  readonly #options: GracefulShutdownOptions;
  #ending: AbortController | undefined;

  constructor(options: GracefulShutdownOptions) {
    this.#options = options;
  }

  /** While true, no pod is taken and the node is not ready. */
  get isGoingOff(): boolean {
    return this.#ending !== undefined;
  }

  /** Holds the machine and follows it; anew when it stays on after all, and when its manager has been restarted. */
  async run(signal: AbortSignal): Promise<void> {
    const { machine, grace, clock, logger } = this.#options;
    let isTold = false;
    do {
      let release: (() => void) | undefined;
      try {
        release = await machine.hold(grace.allMs);
        const held = release;
        isTold = false;
        const round = new AbortController();
        const onChange = (isGoingOff: boolean): void => {
          this.#changed(isGoingOff, held, signal);
          // It was let go when its pods had ended.
          if (!isGoingOff) round.abort();
        };
        await machine.follow(onChange, AbortSignal.any([signal, round.signal]));
      } catch (error) {
        if (!isTold) logger.warn({ err: error }, 'this machine would not wait for its pods when it goes off');
        isTold = true;
      }
      // While pods end, their end lets it go.
      if (!this.isGoingOff) release?.();
    } while (await pause(clock, retryMs, signal));
  }

  #changed(isGoingOff: boolean, release: () => void, signal: AbortSignal): void {
    const { logger, onChange } = this.#options;
    if (isGoingOff === this.isGoingOff) return;
    if (!isGoingOff) {
      this.#ending?.abort();
      this.#ending = undefined;
      logger.info({}, 'the machine stays on');
      onChange();
      return;
    }
    const ending = new AbortController();
    this.#ending = ending;
    logger.info({}, 'the machine goes off');
    onChange();
    this.#endAll(AbortSignal.any([signal, ending.signal]))
      .catch((error: unknown) => logger.error({ err: error }, 'pods could not be ended before the machine goes off'))
      .finally(release);
  }

  async #endAll(signal: AbortSignal): Promise<void> {
    const { workers, grace, clock } = this.#options;
    for (const wave of shutdownWaves(workers.active(), grace)) {
      const untilMs = clock.monotonicMs() + wave.graceMs;
      const uids = wave.pods.map(({ metadata }) => metadata?.uid ?? '');
      for (const uid of uids) workers.evict(uid, verdict, wave.graceMs);
      while (!uids.every((uid) => workers.isOver(uid)) && clock.monotonicMs() < untilMs) {
        if (!(await pause(clock, lookMs, signal))) return;
      }
    }
  }
}
