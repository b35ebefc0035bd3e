import type { Clock } from '@wherry/daemon';
import { GRPC_PING_INTERVAL_MS_MIN } from '../../schema/limits.ts';

/** Minimum ping interval on a connection without calls (gRPC's default). */
const IDLE_PING_INTERVAL_MS_MIN = 2 * 3_600_000;
const STRIKES_MAX = 2;

/** gRPC's keepalive enforcement: a client that pings too often gets GOAWAY with too_many_pings. */
export class PingPolicy {
  readonly #clock: Clock;
  #lastMs = Number.NEGATIVE_INFINITY;
  #strikes = 0;
  #dataSent = true;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Resets the strikes: clients ping after receiving data, to estimate the bandwidth-delay product. */
  dataSent(): void {
    this.#dataSent = true;
  }

  /**
   * Records a ping.
   * @returns false if the client has too many strikes
   */
  allows(busy: boolean): boolean {
    const now = this.#clock.monotonicMs();
    const tooSoon = now - this.#lastMs < (busy ? GRPC_PING_INTERVAL_MS_MIN : IDLE_PING_INTERVAL_MS_MIN);
    this.#lastMs = now;
    if (this.#dataSent) {
      this.#strikes = 0;
    } else if (tooSoon) {
      this.#strikes++;
    }
    this.#dataSent = false;
    return this.#strikes <= STRIKES_MAX;
  }
}
