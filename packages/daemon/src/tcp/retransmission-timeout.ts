// RFC 6298, as Linux varies it: tcp_rtt_estimator in net/ipv4/tcp_input.c.
import { RETRANSMISSION } from './waits.ts';

export const RTO_MS_MIN: number = RETRANSMISSION.ms;
const RTO_MS_MAX = 120_000;
/** The round-trip time of a local network. A connection has measured it before its first loss. */
const LOCAL_RTT_MS = 0.1;

/** How long a sender waits for an acknowledgement: the RTO. */
export class RetransmissionTimeout {
  /** The smoothed round-trip time. */
  rttMs = LOCAL_RTT_MS;
  #deviationMs = LOCAL_RTT_MS / 2;
  /** Four times the deviation. It rises at once, and falls only once for each round trip. */
  #marginMs = RTO_MS_MIN;
  #marginMsOfRound = RTO_MS_MIN;
  #doublings = 0;

  get ms(): number {
    return Math.min(RTO_MS_MAX, (this.rttMs + this.#marginMs) * 2 ** this.#doublings);
  }

  /** Takes the round trip of the handshake. */
  begin(sampleMs: number): void {
    this.rttMs = sampleMs;
    this.#deviationMs = sampleMs / 2;
    this.#marginMs = Math.max(RTO_MS_MIN, 2 * sampleMs);
    this.#marginMsOfRound = this.#marginMs;
  }

  double(): void {
    if (this.ms < RTO_MS_MAX) {
      this.#doublings++;
    }
  }

  /** A measurement also ends the doubling. One that includes a wait for a retransmission makes the next waits longer. */
  measure(sampleMs: number, endsRound: boolean): void {
    const errorMs = sampleMs - this.rttMs;
    const changeMs = Math.abs(errorMs) - this.#deviationMs;
    // A round trip that is shorter than expected is little reason to wait longer.
    const gain = errorMs < 0 && changeMs > 0 ? 1 / 32 : 1 / 4;
    this.rttMs += errorMs / 8;
    this.#deviationMs += changeMs * gain;
    this.#marginMsOfRound = Math.max(this.#marginMsOfRound, 4 * this.#deviationMs);
    this.#marginMs = Math.max(this.#marginMs, this.#marginMsOfRound);
    if (endsRound) {
      this.#marginMs -= (this.#marginMs - this.#marginMsOfRound) / 4;
      this.#marginMsOfRound = RTO_MS_MIN;
    }
    this.#doublings = 0;
  }
}
