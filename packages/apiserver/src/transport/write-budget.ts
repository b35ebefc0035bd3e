import type { Writable } from 'node:stream';
import type { Clock, Timer } from '@wherry/daemon';

const ANSWER_BYTES_MAX = 1 << 20;
const SERVER_BYTES_MAX = 8 << 20;
/** Upstream's --request-timeout, which it allows for a whole list. */
const STALLED_MS_MAX = 60_000;

/**
 * Lets long answers run ahead of their connections, as far as one server's budget goes. Node calls an output full at 64 KiB and
 * says `drain` a turn of the loop later at best. A busy server has ten turns a second: a list would get 640 KiB a second, and
 * a watch less than is written meanwhile. An answer whose client takes nothing is broken off, and gives its part back.
 */
export class Backlog {
  readonly #clock: Clock;
  #bytes = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @returns a `write` for that output: after false, nothing more is to be written until its `drain` */
  writerOf(output: Writable): (chunk: Uint8Array) => boolean {
    let ownBytes = 0;
    let stalled: Timer | undefined;
    const release = (): void => {
      stalled?.cancel();
      stalled = undefined;
      this.#bytes -= ownBytes;
      ownBytes = 0;
    };
    output.on('drain', release).on('close', release);
    return (chunk) => {
      if (output.destroyed || output.writableEnded) return false;
      if (output.write(chunk)) return true;
      stalled ??= this.#clock.setTimer(STALLED_MS_MAX, () => output.destroy(new Error('the client reads too slowly')));
      if (ownBytes + chunk.length > ANSWER_BYTES_MAX || this.#bytes + chunk.length > SERVER_BYTES_MAX) return false;
      ownBytes += chunk.length;
      this.#bytes += chunk.length;
      return true;
    };
  }
}
