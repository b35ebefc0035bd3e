import { type Transport, WholeBody } from '@wherry/client';
import { type Clock, sleepOn } from '@wherry/daemon';
import type { Timeline } from '../time/timeline.ts';

/**
 * Holds virtual time unless a command waits for the cluster or a timer. Otherwise time would pass while the command
 * loads its code or reads a file, by an amount that differs from run to run.
 */
export class Waits {
  readonly #timeline: Timeline;
  #count = 0;
  #release: (() => void) | undefined;

  constructor(timeline: Timeline) {
    this.#timeline = timeline;
    this.#release = timeline.hold();
  }

  /** Time may pass until `work` settles. */
  on<T>(work: Promise<T>): Promise<T> {
    return work.finally(this.#begin());
  }

  /** The command has ended. This begins a wait that never ends, so time is not held again. */
  end(): void {
    this.#begin();
  }

  transport(inner: Transport): Transport {
    const waitedFor = (body: AsyncIterable<Uint8Array>): AsyncIterable<Uint8Array> => ({
      [Symbol.asyncIterator]: () => {
        const chunks = body[Symbol.asyncIterator]();
        return {
          next: () => this.on(chunks.next()),
          return: async () => (await chunks.return?.()) ?? { done: true, value: undefined },
        };
      },
    });
    return {
      request: async (request) => {
        const response = await this.on(inner.request(request));
        return response.body instanceof WholeBody ? response : { ...response, body: waitedFor(response.body) };
      },
      close: () => inner.close(),
    };
  }

  clock(inner: Clock): Clock {
    const clock: Clock = {
      now: () => inner.now(),
      monotonicMs: () => inner.monotonicMs(),
      sleep: (ms, signal) => sleepOn(clock, ms, signal),
      setTimer: (ms, fn) => {
        const end = this.#begin();
        const timer = inner.setTimer(ms, () => {
          end();
          fn();
        });
        return {
          cancel: () => {
            end();
            timer.cancel();
          },
        };
      },
    };
    return clock;
  }

  /** @returns a function that ends this wait; calling it again does nothing */
  #begin(): () => void {
    let isOver = false;
    this.#count++;
    this.#release?.();
    this.#release = undefined;
    return () => {
      if (isOver) {
        return;
      }
      isOver = true;
      this.#count--;
      if (this.#count === 0) {
        this.#release = this.#timeline.hold();
      }
    };
  }
}
