import type { RequestInfo } from '../../request/request-info.ts';
import { dealHand } from './shuffle-sharding.ts';

/** What a request is taken to last before it has; corrected once it is over. */
const EXPECTED_SECONDS = 0.003;

export interface Queuing {
  readonly queues: number;
  readonly handSize: number;
  readonly queueLengthLimit: number;
}

/** A request as its priority level sees it. */
export interface FlowRequest {
  /** Names the flow; requests of one flow share their queues. */
  readonly flow: string;
  /** How much of the level it takes up while it runs. */
  readonly seats: number;
  /** Called when a request that had to wait may run. */
  readonly start: () => void;
  /** Who asks for what; only to be shown. */
  readonly userName: string;
  readonly info: RequestInfo;
}

export type Arrival = 'runs' | 'waits' | 'refused';

export interface Queue {
  readonly waiting: Ticket[];
  seatsInUse: number;
  running: number;
  /** Virtual time at which the next request of this queue would begin, were all queues served evenly. */
  nextStart: number;
}

/** A request that runs or waits. */
export interface Ticket {
  readonly request: FlowRequest;
  readonly queue: Queue;
  /** On the progress meter. */
  readonly arrivedAt: number;
  readonly arrivedSeconds: number;
  startedSeconds: number | undefined;
}

/**
 * One priority level: a number of seats, and queues for what finds none free. Fair queuing for server requests
 * (KEP-1040): each queue is due the same share of the seats, whoever has had least of it comes next. The progress
 * meter `#meter` is in seat-seconds for each busy queue. Time comes with each call, in seconds.
 */
export class QueueSet {
  #limit: number;
  #queuing: Queuing | undefined;
  #queues: Queue[] = [];
  /** In the order in which they were served last, so that equals take turns. */
  readonly #withWaiting = new Set<Queue>();
  #meter = 0;
  #atSeconds = 0;
  #busyQueues = 0;
  #arrivals = 0;
  seatsInUse = 0;
  seatsWaiting = 0;
  running = 0;
  waiting = 0;

  /** @param queuing undefined: what finds no seat is refused */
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

  /** Takes another configuration. Requests stay in the queues they have; those of a queue too many are served first. */
  configure(limit: number, queuing: Queuing | undefined, nowSeconds: number): void {
    this.#advance(nowSeconds);
    this.#limit = limit;
    this.#queuing = queuing;
    this.#makeQueues();
    this.#startNext(nowSeconds);
  }

  arrive(request: FlowRequest, nowSeconds: number): { readonly outcome: Arrival; readonly ticket: Ticket } {
    this.#advance(nowSeconds);
    const queue = this.#queueFor(request.flow);
    const ticket: Ticket = {
      request,
      queue,
      arrivedAt: this.#meter,
      arrivedSeconds: nowSeconds,
      startedSeconds: undefined,
    };
    // Whoever came before goes before, also when a smaller request would still fit.
    if (this.waiting === 0 && this.#fits(request.seats)) {
      if (isIdle(queue)) this.#wake(queue);
      this.#run(ticket, nowSeconds);
      return { outcome: 'runs', ticket };
    }
    const lengthLimit = this.#queuing?.queueLengthLimit ?? 0;
    if (queue.waiting.length >= lengthLimit) return { outcome: 'refused', ticket };
    if (isIdle(queue)) this.#wake(queue);
    queue.waiting.push(ticket);
    this.#withWaiting.add(queue);
    this.waiting++;
    this.seatsWaiting += request.seats;
    return { outcome: 'waits', ticket };
  }

  /** A request that ran is over. */
  finish({ request, queue, startedSeconds = 0 }: Ticket, nowSeconds: number): void {
    this.#advance(nowSeconds);
    this.running--;
    this.seatsInUse -= request.seats;
    queue.running--;
    queue.seatsInUse -= request.seats;
    queue.nextStart += request.seats * (nowSeconds - startedSeconds - EXPECTED_SECONDS);
    this.#rest(queue);
    this.#startNext(nowSeconds);
  }

  /** A request that waited goes away. */
  leave(ticket: Ticket, nowSeconds: number): void {
    this.#advance(nowSeconds);
    const { queue, request } = ticket;
    const place = queue.waiting.indexOf(ticket);
    if (place < 0) return;
    queue.waiting.splice(place, 1);
    this.#forget(queue, request.seats);
    this.#rest(queue);
    this.#startNext(nowSeconds);
  }

  #makeQueues(): void {
    const wanted = Math.max(1, this.#queuing?.queues ?? 1);
    while (this.#queues.length < wanted) {
      this.#queues.push({ waiting: [], seatsInUse: 0, running: 0, nextStart: 0 });
    }
    // What still waits in the others is served all the same: `#withWaiting` knows them.
    this.#queues.length = wanted;
  }

  /** The shortest of the flow's queues, by seats that wait there. */
  #queueFor(flow: string): Queue {
    const handSize = Math.min(this.#queuing?.handSize ?? 1, this.#queues.length);
    const hand = dealHand(flow, this.#queues.length, handSize);
    // Begun elsewhere each time, or hands that overlap would prefer the same queue.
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

  /** A request wider than the whole level runs alone. */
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

  #startNext(nowSeconds: number): void {
    while (this.waiting > 0) {
      const queue = this.#nextQueue();
      const ticket = queue?.waiting[0];
      if (queue === undefined || ticket === undefined || !this.#fits(ticket.request.seats)) return;
      queue.waiting.shift();
      this.#forget(queue, ticket.request.seats);
      this.#run(ticket, nowSeconds);
      ticket.request.start();
    }
  }

  /** Whose oldest request would end first, were all queues served evenly. */
  #nextQueue(): Queue | undefined {
    let next: Queue | undefined;
    let earliest = Number.POSITIVE_INFINITY;
    for (const queue of this.#withWaiting) {
      const [oldest] = queue.waiting;
      if (oldest === undefined) continue;
      // A queue that did not use its share must not save it up.
      queue.nextStart = Math.max(queue.nextStart, oldest.arrivedAt);
      const end = queue.nextStart + oldest.request.seats * EXPECTED_SECONDS;
      if (end >= earliest) continue;
      next = queue;
      earliest = end;
    }
    return next;
  }

  /** One request less waits in the queue, which goes to the end of the row. */
  #forget(queue: Queue, seats: number): void {
    this.waiting--;
    this.seatsWaiting -= seats;
    this.#withWaiting.delete(queue);
    if (queue.waiting.length > 0) this.#withWaiting.add(queue);
  }

  #wake(queue: Queue): void {
    this.#busyQueues++;
    queue.nextStart = this.#meter;
  }

  #rest(queue: Queue): void {
    if (isIdle(queue)) this.#busyQueues--;
  }

  #advance(nowSeconds: number): void {
    const seats = Math.min(this.seatsInUse + this.seatsWaiting, this.#limit);
    if (this.#busyQueues > 0) this.#meter += ((nowSeconds - this.#atSeconds) * seats) / this.#busyQueues;
    this.#atSeconds = nowSeconds;
  }
}

function isIdle({ running, waiting }: Queue): boolean {
  return running === 0 && waiting.length === 0;
}
