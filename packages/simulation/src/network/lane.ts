import { type Clock, DelayQueue, type Direction, type Random } from '@wherry/daemon';
import type { Timeline } from '../time/timeline.ts';
import type { NetworkHost } from './host.ts';

/** The two ends of a connection. */
export interface Ends {
  readonly client: NetworkHost;
  /** Undefined if nothing listens at the address. */
  readonly server: NetworkHost | undefined;
  readonly serverAddress: string;
  readonly serverMachine: string;
}

/** What a connection needs of its network. */
export interface Medium {
  readonly timeline: Timeline;
  readonly random: Random;
  /** The clock of the delay queues, which no pause or skew affects. */
  readonly clock: Clock;
  drawLatencyMs(): number;
  isBlocked(one: string, other: string): boolean;
  /** Calls `arrive` when a machine becomes reachable again. */
  retransmitLater(arrive: () => void): void;
}

/**
 * One direction of a connection. A message passes the client's link faults, travels for the network's latency, waits
 * while a machine is unreachable, and waits while the receiving process is paused. Messages arrive in order.
 */
export class Lane {
  readonly #medium: Medium;
  readonly #ends: Ends;
  /** As the client sees it. */
  readonly #direction: Direction;
  /** The messages that have passed the link faults and are not yet received, the oldest first. */
  readonly #inFlight: (() => void)[] = [];
  /** Made when the client first has a link fault. */
  #delayQueue: DelayQueue | undefined;
  #lastArrivalMs = 0;
  #hasDelivered = false;
  #isClosed = false;

  constructor(medium: Medium, ends: Ends, direction: Direction) {
    this.#medium = medium;
    this.#ends = ends;
    this.#direction = direction;
  }

  /** Whether the receiving side has closed, or knows that the other side has. */
  get isClosed(): boolean {
    return this.#isClosed;
  }

  get hasDelivered(): boolean {
    return this.#hasDelivered;
  }

  get hasLiveReceiver(): boolean {
    const receiver = this.#receiver;
    return receiver !== undefined && !receiver.life.isDead;
  }

  /** @param receive runs in the receiving process, unless the lane is closed before */
  send(receive: () => void): void {
    if (this.#isClosed) return;
    const { client, serverAddress } = this.#ends;
    const faults = client.linkFaults;
    if (faults !== undefined && !faults.isEmpty && !client.life.isDead) {
      const { clock, random } = this.#medium;
      this.#delayQueue ??= new DelayQueue(faults, serverAddress, this.#direction, clock, random);
    }
    if (this.#delayQueue === undefined) this.#transmit(receive);
    else this.#delayQueue.pass(0, () => this.#transmit(receive));
  }

  /** Nothing more is received, not even what is on its way. */
  close(): void {
    this.#isClosed = true;
    this.dropDelayed();
  }

  /** Drops the messages that a link fault holds back. */
  dropDelayed(): void {
    this.#delayQueue?.close();
    this.#delayQueue = undefined;
  }

  get #receiver(): NetworkHost | undefined {
    return this.#direction === 'out' ? this.#ends.server : this.#ends.client;
  }

  #transmit(receive: () => void): void {
    const { timeline } = this.#medium;
    const { nowMs } = timeline;
    this.#inFlight.push(receive);
    this.#lastArrivalMs = Math.max(this.#lastArrivalMs, nowMs + this.#medium.drawLatencyMs());
    timeline.after(this.#lastArrivalMs - nowMs, () => this.#arrive());
  }

  #arrive(): void {
    const { client, serverMachine } = this.#ends;
    if (!this.#isClosed && this.#medium.isBlocked(client.machine, serverMachine)) {
      this.#medium.retransmitLater(() => this.#arrive());
      return;
    }
    const receiver = this.#receiver;
    if (receiver === undefined) this.#deliverOldest();
    else receiver.life.happen(() => this.#deliverOldest());
  }

  /** An arrival is not tied to one message, so an arrival that was held up cannot change their order. */
  #deliverOldest(): void {
    const receive = this.#inFlight.shift();
    this.#hasDelivered = true;
    if (!this.#isClosed) receive?.();
  }
}
