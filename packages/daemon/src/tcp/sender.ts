// Linux: tcp_ack in net/ipv4/tcp_input.c, tcp_send_loss_probe in tcp_output.c, and tcp_retransmit_timer in tcp_timer.c.

import type { Clock } from '../clock/clock.ts';
import { KernelTimer } from './kernel-timer.ts';
import type { Acknowledgement, Range } from './receiver.ts';
import { RetransmissionTimeout, RTO_MS_MIN } from './retransmission-timeout.ts';
import { LOSS_PROBE, RETRIES, WITHOUT_NEIGHBOUR } from './waits.ts';

/**
 * Segments in flight. Of congestion control only this decides seconds: during a recovery a segment is sent for each one
 * that has arrived, and after a timeout a single one. So later writes cannot reveal that a retransmission was lost.
 */
const WINDOW = 10;

interface Segment {
  readonly start: number;
  end: number;
  sentMs: number;
  /** The position of the segment's last transmission among all transmissions. */
  order: number;
  isRetransmitted: boolean;
  state: 'in flight' | 'lost' | 'selected';
}

export interface SenderParts {
  readonly clock: Clock;
  /** TCP_USER_TIMEOUT. */
  readonly userTimeoutMs: number | undefined;
  isUnplugged(): boolean;
  transmit(range: Range): void;
  giveUp(afterMs: number): void;
}

/**
 * The sending end of one direction. It repairs a loss in three ways:
 *
 * 1. At once, when a later segment is acknowledged (RACK, RFC 8985).
 * 2. By sending the last segment again, to provoke such an acknowledgement (the tail loss probe, RFC 8985).
 * 3. After a timeout, which doubles each time. Until then nothing is sent, however much is written.
 */
export class Sender {
  readonly timeout = new RetransmissionTimeout();
  /** When a retransmission last found no neighbour. */
  lastUnpluggedMs = Number.NEGATIVE_INFINITY;
  /** The number of the next message to be sent. */
  sent = 0;
  readonly #parts: SenderParts;
  readonly #timer: KernelTimer;
  #written = 0;
  /** The segments that are not yet cumulatively acknowledged, the oldest first. */
  #segments: Segment[] = [];
  #transmissions = 0;
  #window = WINDOW;
  /** A recovery, a probe and a round trip each last until the messages before this number are acknowledged. */
  #recoveryEnd: number | undefined;
  #probeEnd: number | undefined;
  #roundEnd = 0;
  /** The first timeout since anything was acknowledged. */
  #stalledMs: number | undefined;

  constructor(parts: SenderParts) {
    this.#parts = parts;
    this.#timer = new KernelTimer(parts.clock);
  }

  get isIdle(): boolean {
    return this.#segments.length === 0;
  }

  write(count: number): void {
    this.#written += count;
    this.#sendWithinWindow();
  }

  stop(): void {
    this.#timer.cancel();
  }

  acknowledge({ next, selected, echoMs }: Acknowledgement): void {
    const isSelected = ({ start, end }: Range) => selected.some((range) => range.start <= start && end <= range.end);
    const passed = this.#segments.filter(({ end }) => end <= next);
    const beyondGap = this.#segments.filter((each) => each.state !== 'selected' && isSelected(each));
    const arrived = [...passed.filter(({ state }) => state !== 'selected'), ...beyondGap];
    if (arrived.length === 0) {
      return;
    }
    this.#measure(passed, beyondGap, echoMs, next);
    this.#segments = this.#segments.slice(passed.length);
    for (const segment of beyondGap) {
      segment.state = 'selected';
    }
    if (next >= (this.#recoveryEnd ?? 0)) {
      this.#recoveryEnd = undefined;
    }
    if (next >= (this.#probeEnd ?? 0)) {
      this.#probeEnd = undefined;
    }
    this.#markLostBefore(Math.max(...arrived.map(({ order }) => order)));
    this.#window = this.#recoveryEnd === undefined ? WINDOW : this.#inFlight + arrived.length;
    if (passed.length > 0) {
      this.#stalledMs = undefined;
      this.#setTimer(this.timeout.ms);
    }
    this.#sendWithinWindow();
  }

  get #inFlight(): number {
    return this.#segments.filter(({ state }) => state === 'in flight').length;
  }

  get #nowMs(): number {
    return this.#parts.clock.monotonicMs();
  }

  /** An acknowledgement of a retransmission could be that of the original, so then only the timestamp tells (Karn's rule). */
  #measure(passed: readonly Segment[], beyondGap: readonly Segment[], echoMs: number, next: number): void {
    const isClear = passed.every(({ isRetransmitted }) => !isRetransmitted);
    const timed = [...(isClear ? passed : []), ...beyondGap].find(
      ({ isRetransmitted, state }) => !isRetransmitted && state !== 'selected',
    );
    if (timed === undefined && passed.length === 0) {
      return;
    }
    const endsRound = next > this.#roundEnd;
    this.timeout.measure(this.#nowMs - (timed?.sentMs ?? echoMs), endsRound);
    if (endsRound) {
      this.#roundEnd = this.sent;
    }
  }

  #markLostBefore(order: number): void {
    for (const segment of this.#segments) {
      if (segment.state === 'in flight' && segment.order < order) {
        segment.state = 'lost';
        this.#recoveryEnd ??= this.sent;
      }
    }
  }

  #sendWithinWindow(): void {
    while (this.#inFlight < this.#window) {
      const lost = this.#segments.find(({ state }) => state === 'lost');
      if (lost !== undefined) {
        this.#retransmit(lost);
      } else if (this.sent < this.#written) {
        this.#sendNew();
      } else {
        return;
      }
    }
  }

  /** All that has waited goes into one segment. */
  #sendNew(): void {
    const segment: Segment = {
      start: this.sent,
      end: this.#written,
      sentMs: 0,
      order: 0,
      isRetransmitted: false,
      state: 'in flight',
    };
    this.sent = this.#written;
    this.#segments.push(segment);
    this.#transmit(segment);
    const [oldest = segment] = this.#segments;
    if (this.#recoveryEnd === undefined || oldest === segment) {
      this.#setTimer(oldest.sentMs + this.timeout.ms - this.#nowMs);
    }
  }

  /** A retransmission includes the segments that follow, up to one that has arrived. */
  #retransmit(segment: Segment): void {
    const index = this.#segments.indexOf(segment);
    let following = this.#segments[index + 1];
    while (following !== undefined && following.state !== 'selected') {
      segment.end = following.end;
      this.#segments.splice(index + 1, 1);
      following = this.#segments[index + 1];
    }
    segment.isRetransmitted = true;
    this.#transmit(segment);
    if (index === 0) {
      this.#setTimer(this.timeout.ms);
    }
  }

  #transmit(segment: Segment): void {
    segment.state = 'in flight';
    segment.sentMs = this.#nowMs;
    segment.order = this.#transmissions;
    this.#transmissions++;
    this.#parts.transmit({ start: segment.start, end: segment.end });
  }

  /** Sets the timer of the timeout, or before it that of the probe. */
  #setTimer(timeoutMs: number): void {
    const last = this.#segments.at(-1);
    if (last === undefined) {
      this.#timer.cancel();
    } else if (this.#recoveryEnd === undefined && this.#probeEnd === undefined) {
      // A single segment's acknowledgement may be delayed on purpose.
      const probeMs = 2 * this.timeout.rttMs + (this.#segments.length === 1 ? RTO_MS_MIN : LOSS_PROBE.ms);
      this.#timer.set(Math.min(probeMs, timeoutMs), () => this.#probe(last));
    } else {
      const { userTimeoutMs = Number.POSITIVE_INFINITY } = this.#parts;
      const leftMs = (this.#stalledMs ?? this.#nowMs) + userTimeoutMs - this.#nowMs;
      this.#timer.set(Math.min(timeoutMs, leftMs), () => this.#timeOut());
    }
  }

  #probe(last: Segment): void {
    this.#probeEnd = this.sent;
    if (this.sent < this.#written) {
      this.#sendNew();
    } else if (last.state !== 'selected') {
      this.#retransmit(last);
    }
    this.#setTimer(this.timeout.ms);
  }

  #timeOut(): void {
    this.#stalledMs ??= this.#nowMs;
    const stalledForMs = this.#nowMs - this.#stalledMs;
    if (stalledForMs >= (this.#parts.userTimeoutMs ?? RETRIES.ms)) {
      this.#parts.giveUp(stalledForMs);
      return;
    }
    if (this.#parts.isUnplugged()) {
      // "Host unreachable" undoes each doubling (RFC 6069), and the packet leaves when ARP is answered.
      this.lastUnpluggedMs = this.#nowMs;
      this.#timer.set(WITHOUT_NEIGHBOUR.ms, () => this.#timeOut());
      return;
    }
    this.timeout.double();
    this.#window = 1;
    this.#recoveryEnd = this.sent;
    this.#markLostBefore(this.#transmissions);
    this.#sendWithinWindow();
  }
}
