// Upstream: k8s.io/apiserver/pkg/util/flowcontrol/fairqueuing/queueset/queueset.go.
import type { RequestInfo } from '../../request/request-info.ts';
import { dealHand } from './shuffle-sharding.ts';

/** The estimated duration of a request, corrected when it finishes. */
const EXPECTED_SECONDS = 0.003;

export interface Queuing {
  readonly queues: number;
  readonly handSize: number;
  readonly queueLengthLimit: number;
}

/** A request as its priority level sees it. */
export interface FlowRequest {
  /** The flow's name, which selects its hand of queues. */
  readonly flow: string;
  /** The seats that it occupies while it executes. */
  readonly seats: number;
  /** Called when a queued request is dispatched. */
  readonly start: () => void;
  /** Only the debug dumps use the user's name. */
  readonly userName: string;
  readonly info: RequestInfo;
}

export type Arrival = 'runs' | 'waits' | 'refused';

export interface Queue {
  readonly waiting: Ticket[];
  seatsInUse: number;
  running: number;
  /** The virtual time at which this queue's next request would start under ideal fair sharing. */
  nextStart: number;
}

/** A request that is queued or executing. */
export interface Ticket {
  readonly request: FlowRequest;
  readonly queue: Queue;
  /** The time of arrival, in virtual time. */
  readonly arrivedAt: number;
  readonly arrivedSeconds: number;
  startedSeconds: number | undefined;
}

/**
 * The seats and queues of one priority level, with fair queuing for server requests (KEP-1040): every busy queue is due
 * an equal share of the seats, and the one that has had least goes next. Virtual time is in seat-seconds per busy
 * queue. Callers pass the real time, in seconds.
 */
export class QueueSet {
  #limit: number;
  #queuing: Queuing | undefined;
  #queues: Queue[] = [];
  /** Least recently served first, so that ties are broken round-robin. */
  readonly #withWaiting = new Set<Queue>();
  #virtualTime = 0;
  #atSeconds = 0;
  #busyQueues = 0;
  #arrivals = 0;
  seatsInUse = 0;
  seatsWaiting = 0;
  running = 0;
  waiting = 0;

  /** @param queuing undefined to reject requests that find no free seat */
  constructor(limit: number, queuing: Queuing | undefined) {
    this.#limit = limit;
    this.#queuing = queuing;
    this.#makeQueues();
  }

  get limit(): number {
    return this.#limit;
  }

  get queues(): readonly Readonly<Queue>[] {
    return this.#queues;
  }

  /** Requests waiting in each queue. */
  get lengths(): readonly number[] {
    return this.#queues.map(({ waiting }) => waiting.length);
  }

  /** Applies a new configuration. Queued requests stay where they are, even in queues that are removed. */
  configure(limit: number, queuing: Queuing | undefined, nowSeconds: number): void {
    this.#advance(nowSeconds);
    this.#limit = limit;
    this.#queuing = queuing;
    this.#makeQueues();
    this.#dispatch(nowSeconds);
  }

  arrive(request: FlowRequest, nowSeconds: number): { readonly outcome: Arrival; readonly ticket: Ticket } {
    this.#advance(nowSeconds);
    const queue = this.#queueFor(request.flow);
    const ticket: Ticket = {
      request,
      queue,
      arrivedAt: this.#virtualTime,
      arrivedSeconds: nowSeconds,
      startedSeconds: undefined,
    };
    // A request never overtakes queued ones, even if it would fit.
    if (this.waiting === 0 && this.#fits(request.seats)) {
      if (isIdle(queue)) {
        this.#markBusy(queue);
      }
      this.#run(ticket, nowSeconds);
      return { outcome: 'runs', ticket };
    }
    const lengthLimit = this.#queuing?.queueLengthLimit ?? 0;
    if (queue.waiting.length >= lengthLimit) {
      return { outcome: 'refused', ticket };
    }
    if (isIdle(queue)) {
      this.#markBusy(queue);
    }
    queue.waiting.push(ticket);
    this.#withWaiting.add(queue);
    this.waiting++;
    this.seatsWaiting += request.seats;
    return { outcome: 'waits', ticket };
  }

  /** Releases the seats of a finished request. */
  finish({ request, queue, startedSeconds = 0 }: Ticket, nowSeconds: number): void {
    this.#advance(nowSeconds);
    this.running--;
    this.seatsInUse -= request.seats;
    queue.running--;
    queue.seatsInUse -= request.seats;
    queue.nextStart += request.seats * (nowSeconds - startedSeconds - EXPECTED_SECONDS);
    this.#markIfIdle(queue);
    this.#dispatch(nowSeconds);
  }

  /** Removes a request that timed out or was cancelled while queued. */
  leave(ticket: Ticket, nowSeconds: number): void {
    this.#advance(nowSeconds);
    const { queue, request } = ticket;
    const index = queue.waiting.indexOf(ticket);
    if (index < 0) {
      return;
    }
    queue.waiting.splice(index, 1);
    this.#dequeued(queue, request.seats);
    this.#markIfIdle(queue);
    this.#dispatch(nowSeconds);
  }

  #makeQueues(): void {
    const count = Math.max(1, this.#queuing?.queues ?? 1);
    while (this.#queues.length < count) {
      this.#queues.push({ waiting: [], seatsInUse: 0, running: 0, nextStart: 0 });
    }
    // Requests in removed queues are still dispatched, through `#withWaiting`.
    this.#queues.length = count;
  }

  /** The queue in the flow's hand with the fewest waiting seats. */
  #queueFor(flow: string): Queue {
    const handSize = Math.min(this.#queuing?.handSize ?? 1, this.#queues.length);
    const hand = dealHand(flow, this.#queues.length, handSize);
    // Rotate the start, or overlapping hands would all prefer the same queue.
    const offset = this.#arrivals++ % handSize;
    let best: Queue | undefined;
    let least = Number.POSITIVE_INFINITY;
    for (let i = 0; i < handSize; i++) {
      const queue = this.#queues[hand[(offset + i) % handSize] as number] as Queue;
      const seats = queue.waiting.reduce((sum, { request }) => sum + request.seats, 0);
      if (seats < least) {
        best = queue;
        least = seats;
      }
    }
    return best as Queue;
  }

  /** A request that needs more seats than the level has runs alone. */
  #fits(seats: number): boolean {
    return this.seatsInUse + seats <= this.#limit || (seats > this.#limit && this.running === 0);
  }

  #run(ticket: Ticket, nowSeconds: number): void {
    const { queue, request } = ticket;
    ticket.startedSeconds = nowSeconds;
    this.running++;
    this.seatsInUse += request.seats;
    queue.running++;
    queue.seatsInUse += request.seats;
    queue.nextStart += request.seats * EXPECTED_SECONDS;
  }

  #dispatch(nowSeconds: number): void {
    while (this.waiting > 0) {
      const queue = this.#nextQueue();
      const ticket = queue?.waiting[0];
      if (queue === undefined || ticket === undefined || !this.#fits(ticket.request.seats)) {
        return;
      }
      queue.waiting.shift();
      this.#dequeued(queue, ticket.request.seats);
      this.#run(ticket, nowSeconds);
      ticket.request.start();
    }
  }

  /** The queue whose oldest request has the earliest virtual finish time. */
  #nextQueue(): Queue | undefined {
    let next: Queue | undefined;
    let earliest = Number.POSITIVE_INFINITY;
    for (const queue of this.#withWaiting) {
      const [oldest] = queue.waiting;
      if (oldest === undefined) {
        continue;
      }
      // An idle queue must not accumulate credit.
      queue.nextStart = Math.max(queue.nextStart, oldest.arrivedAt);
      const end = queue.nextStart + oldest.request.seats * EXPECTED_SECONDS;
      if (end >= earliest) {
        continue;
      }
      next = queue;
      earliest = end;
    }
    return next;
  }

  /** Accounts for a request that left the queue, and moves the queue to the back of the round-robin. */
  #dequeued(queue: Queue, seats: number): void {
    this.waiting--;
    this.seatsWaiting -= seats;
    this.#withWaiting.delete(queue);
    if (queue.waiting.length > 0) {
      this.#withWaiting.add(queue);
    }
  }

  #markBusy(queue: Queue): void {
    this.#busyQueues++;
    queue.nextStart = this.#virtualTime;
  }

  #markIfIdle(queue: Queue): void {
    if (isIdle(queue)) {
      this.#busyQueues--;
    }
  }

  #advance(nowSeconds: number): void {
    const seats = Math.min(this.seatsInUse + this.seatsWaiting, this.#limit);
    if (this.#busyQueues > 0) {
      this.#virtualTime += ((nowSeconds - this.#atSeconds) * seats) / this.#busyQueues;
    }
    this.#atSeconds = nowSeconds;
  }
}

function isIdle({ running, waiting }: Queue): boolean {
  return running === 0 && waiting.length === 0;
}
