import { type Clock, DelayQueue, type Direction, type FaultRegistry, type Random } from '@wherry/daemon';
import type { Budget } from '../capacity/budget.ts';
import { Life } from '../time/life.ts';
import type { Timeline } from '../time/timeline.ts';

/** One lifetime of a process, as the network sees it. */
export interface NetworkHost {
  readonly life: Life;
  /** The node that it runs on, or its own name. A machine can be unreachable. */
  readonly machine: string;
  /** Its link faults apply to the connections that it opens, as in a real daemon. */
  readonly linkFaults?: FaultRegistry;
  /** See `routineClock`. */
  readonly routine?: Clock | undefined;
  /** Only daemons have one. */
  readonly budget?: Budget;
}

/** A TCP connection. Instead of bytes it carries functions, which run in the receiving process, in order. */
export interface Connection<Server> {
  toServer(receive: (server: Server) => void): void;
  toClient(receive: () => void): void;
  /** The other side learns it after what was sent before. Nothing more reaches the side that closes. */
  close(by: 'client' | 'server'): void;
  /** The server closed or died, or nothing listens at the address. */
  onClientReset: (code: 'ECONNREFUSED' | 'ECONNRESET') => void;
  /** The client closed or died. */
  onServerReset: () => void;
}

/**
 * Connections have no handshake here. If a client gives up after this long and nothing has arrived, a real handshake
 * would not have completed, so what it sent is dropped.
 */
const HANDSHAKE_MS = 1_000;

interface Listener {
  readonly host: NetworkHost;
  readonly server: unknown;
}

/** One direction of a connection. */
interface Lane {
  readonly direction: Direction;
  /** Undefined if nothing listens. */
  readonly to: NetworkHost | undefined;
  /** Made when the client first has a link fault. */
  queue: DelayQueue | undefined;
  lastArrivalMs: number;
  /** Sent, and not yet received. */
  readonly inFlight: (() => void)[];
  hasDelivered: boolean;
  /** Whether the receiving side has closed, or knows that the other has. */
  isOver: boolean;
}

/** The connections between simulated processes. */
export class Network {
  /** Draws the time that a message travels. The default is that of a local network. */
  latencyMs: () => number;
  readonly #timeline: Timeline;
  readonly #random: Random;
  /** The clock of the delay queues, which no pause or skew affects. */
  readonly #clock: Life;
  readonly #listeners = new Map<string, Listener>();
  /** The machine of every address that was ever listened on. */
  readonly #machines = new Map<string, string>();
  /** How to close the open connections of each process. */
  readonly #open = new Map<Life, Set<() => void>>();
  readonly #unreachable = new Set<string>();
  /** Arrivals that wait until a machine is reachable again, as TCP would retransmit them. */
  #held: (() => void)[] = [];

  constructor(timeline: Timeline, random: Random) {
    this.#timeline = timeline;
    this.#random = random;
    this.#clock = new Life(timeline);
    this.latencyMs = () => 0.05 + 0.1 * random.next();
  }

  /** Listens until the process ends, or the result is called. Clients must know which type of server an address has. */
  listen(host: NetworkHost, address: string, server: unknown): () => void {
    const listener = { host, server };
    if (!host.life.isDead) this.#listeners.set(address, listener);
    this.#machines.set(address, host.machine);
    return () => {
      if (this.#listeners.get(address) === listener) this.#listeners.delete(address);
    };
  }

  listens(address: string): boolean {
    return this.#listeners.has(address);
  }

  /** Closes the listeners and connections of a process that has died. */
  ended(life: Life): void {
    for (const [address, { host }] of this.#listeners) if (host.life === life) this.#listeners.delete(address);
    for (const close of [...(this.#open.get(life) ?? [])]) close();
    this.#open.delete(life);
  }

  isReachable(machine: string): boolean {
    return !this.#unreachable.has(machine);
  }

  /** An unreachable machine, unplugged or without power, is silent: its peers learn nothing. */
  setReachable(machine: string, isReachable: boolean): void {
    if (!isReachable) this.#unreachable.add(machine);
    else if (this.#unreachable.delete(machine)) for (const arrive of this.#held.splice(0)) arrive();
  }

  /** Whether the kernel at the address would answer the client. That of a paused or dead process does. */
  acknowledges(client: NetworkHost, address: string): boolean {
    const machine = this.#machines.get(address) ?? address;
    return !this.#isBlocked(client.machine, machine) && client.linkFaults?.isCut(address) !== true;
  }

  connect<Server>(client: NetworkHost, address: string): Connection<Server> {
    const listener = this.#listeners.get(address);
    const server = listener?.host;
    const ends = { address, client, machine: this.#machines.get(address) ?? address };
    const out = newLane('out', server);
    const back = newLane('in', client);
    const forget = (): void => {
      this.#open.get(client.life)?.delete(closeClient);
      if (server !== undefined) this.#open.get(server.life)?.delete(closeServer);
    };
    const close = (own: Lane, other: Lane, notify: () => void): void => {
      if (own.isOver) return;
      end(own);
      this.#send(ends, other, () => {
        end(other);
        forget();
        notify();
      });
      if (other.isOver || other.to?.life.isDead !== false) forget();
    };
    const openedMs = this.#timeline.nowMs;
    const closeClient = (): void => {
      // The delay queues are in the client's process, and die with it.
      if (client.life.isDead) dropQueue(out);
      if (!out.hasDelivered && this.#timeline.nowMs > openedMs + HANDSHAKE_MS) end(out);
      close(back, out, () => connection.onServerReset());
    };
    const closeServer = (): void => close(out, back, () => connection.onClientReset(code));
    const code = server === undefined ? 'ECONNREFUSED' : 'ECONNRESET';
    const connection: Connection<Server> = {
      toServer: (receive) => {
        if (!back.isOver && listener !== undefined) this.#send(ends, out, () => receive(listener.server as Server));
      },
      toClient: (receive) => {
        if (!out.isOver) this.#send(ends, back, receive);
      },
      close: (by) => (by === 'client' ? closeClient() : closeServer()),
      onClientReset: () => undefined,
      onServerReset: () => undefined,
    };
    this.#track(client.life, closeClient);
    if (server === undefined) this.#send(ends, out, closeServer);
    else this.#track(server.life, closeServer);
    return connection;
  }

  #isBlocked(one: string, other: string): boolean {
    return one !== other && !(this.isReachable(one) && this.isReachable(other));
  }

  #track(life: Life, close: () => void): void {
    if (!life.isDead) this.#open.set(life, (this.#open.get(life) ?? new Set()).add(close));
  }

  #send(ends: Ends, lane: Lane, receive: () => void): void {
    if (lane.isOver) return;
    const faults = ends.client.linkFaults;
    if (faults !== undefined && !faults.isEmpty && !ends.client.life.isDead)
      lane.queue ??= new DelayQueue(faults, ends.address, lane.direction, this.#clock, this.#random);
    if (lane.queue === undefined) this.#transmit(ends, lane, receive);
    else lane.queue.pass(0, () => this.#transmit(ends, lane, receive));
  }

  #transmit({ client, machine }: Ends, lane: Lane, receive: () => void): void {
    const { nowMs } = this.#timeline;
    const deliver = (): void => {
      const oldest = lane.inFlight.shift();
      lane.hasDelivered = true;
      if (!lane.isOver) oldest?.();
    };
    const arrive = (): void => {
      if (this.#isBlocked(client.machine, machine) && !lane.isOver) this.#held.push(arrive);
      else if (lane.to === undefined) deliver();
      else lane.to.life.happen(deliver);
    };
    lane.inFlight.push(receive);
    lane.lastArrivalMs = Math.max(lane.lastArrivalMs, nowMs + this.latencyMs());
    this.#timeline.after(lane.lastArrivalMs - nowMs, arrive);
  }
}

interface Ends {
  readonly client: NetworkHost;
  /** The server's address and machine. */
  readonly address: string;
  readonly machine: string;
}

function newLane(direction: Direction, to: NetworkHost | undefined): Lane {
  return { direction, to, queue: undefined, lastArrivalMs: 0, inFlight: [], hasDelivered: false, isOver: false };
}

function end(lane: Lane): void {
  lane.isOver = true;
  dropQueue(lane);
}

function dropQueue(lane: Lane): void {
  lane.queue?.close();
  lane.queue = undefined;
}
