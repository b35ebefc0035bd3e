import type { Writable } from 'node:stream';
import type { Clock, Timer } from '@wherry/daemon';

const RESPONSE_BYTES_MAX = 1 << 20;
const SERVER_BYTES_MAX = 8 << 20;
/** How long a client may read nothing. Upstream allows its --request-timeout for a whole list. */
const STALLED_MS_MAX = 60_000;

/**
 * Lets long responses buffer beyond their stream's high-water mark, within a budget for the whole server. Node reports
 * a stream as full at 64 KiB and emits `drain` one event loop iteration later at best. A busy server runs ten
 * iterations a second, so a list would get 640 KiB a second and a watch would fall behind the writes. A response whose
 * client stops reading is aborted and frees its share.
 */
export class WriteBudget {
  readonly #clock: Clock;
  #bytes = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** @returns a `write` for the output; after it returns false, the caller must wait for `drain` */
  writerOf(output: Writable): (chunk: Uint8Array) => boolean {
    let bufferedBytes = 0;
    let stalled: Timer | undefined;
    const release = (): void => {
      stalled?.cancel();
      stalled = undefined;
      this.#bytes -= bufferedBytes;
      bufferedBytes = 0;
    };
    output.on('drain', release).on('close', release);
    return (chunk) => {
      if (output.destroyed || output.writableEnded) {
        return false;
      }
      if (output.write(chunk)) {
        return true;
      }
      stalled ??= this.#clock.setTimer(STALLED_MS_MAX, () => output.destroy(new Error('the client reads too slowly')));
      if (bufferedBytes + chunk.length > RESPONSE_BYTES_MAX || this.#bytes + chunk.length > SERVER_BYTES_MAX) {
        return false;
      }
      bufferedBytes += chunk.length;
      this.#bytes += chunk.length;
      return true;
    };
  }
}
