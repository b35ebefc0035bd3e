import type { Random } from '@wherry/daemon';
import type { Life } from '@wherry/simulation';
import type { StreamOutput } from '../../../packages/apiserver/src/request/exchange.ts';
import type { NetworkConditions } from './network.ts';

type Item = { readonly chunk: Uint8Array } | { readonly end: Error | undefined };

/** The response body of a watch: events arrive in order but delayed, and the stream ends at a random time. */
export class WatchBody implements StreamOutput, AsyncIterable<Uint8Array> {
  readonly #life: Life;
  readonly #random: Random;
  readonly #conditions: NetworkConditions;
  readonly #onEnd: () => void;
  readonly #sent: Item[] = [];
  readonly #arrived: Item[] = [];
  #lastMs = 0;
  #isOver = false;
  #wake = (): void => undefined;

  constructor(life: Life, random: Random, conditions: NetworkConditions, onEnd: () => void) {
    this.#life = life;
    this.#random = random;
    this.#conditions = conditions;
    this.#onEnd = onEnd;
    life.setTimer(-Math.log(1 - random.next()) * conditions.watchMs, () => this.end());
  }

  write(chunk: Uint8Array): boolean {
    this.#send({ chunk: Uint8Array.from(chunk) });
    return true;
  }

  end(): void {
    this.#send({ end: undefined });
  }

  onDrain(): void {}

  /** Breaks the connection; events in flight are lost. */
  break(reason: unknown): void {
    this.#arrive({ end: reason instanceof Error ? reason : new Error('connection reset') });
  }

  #send(item: Item): void {
    const atMs = this.#life.monotonicMs() + this.#random.next() ** 3 * this.#conditions.watchLagMsMax;
    this.#lastMs = Math.max(this.#lastMs, atMs);
    this.#sent.push(item);
    // Rounding may reorder timers slightly, so each timer delivers the oldest event.
    this.#life.setTimer(this.#lastMs - this.#life.monotonicMs(), () => this.#arrive(this.#sent.shift() as Item));
  }

  #arrive(item: Item): void {
    if (this.#isOver) return;
    this.#arrived.push(item);
    if ('end' in item) {
      this.#isOver = true;
      this.#onEnd();
    }
    this.#wake();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    for (;;) {
      const item = this.#arrived.shift();
      if (item === undefined) {
        await new Promise<void>((resolve) => {
          this.#wake = resolve;
        });
      } else if ('chunk' in item) yield item.chunk;
      else if (item.end === undefined) return;
      else throw item.end;
    }
  }
}
