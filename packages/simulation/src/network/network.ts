import { goSockets, type Random, type TcpOptions } from '@wherry/daemon';
import { Life } from '../time/life.ts';
import type { Timeline } from '../time/timeline.ts';
import { type Connection, type Listener, OpenConnections, SimulatedConnection } from './connection.ts';
import type { NetworkHost } from './host.ts';
import type { Medium } from './route.ts';

export type { Connection, NetworkHost };

/** A message on a local network takes this long, and up to the jitter longer. */
const LATENCY_MS_MIN = 0.05;
const JITTER_MS = 0.1;

/** Tracks which process listens at which address, and which machines can reach each other. */
export class Network {
  /** Draws the time that a message travels. The default is that of a local network. */
  latencyMs: () => number;
  readonly #medium: Medium;
  readonly #listeners = new Map<string, Listener>();
  /** The machine of every address that was ever listened on. */
  readonly #machines = new Map<string, string>();
  readonly #open = new OpenConnections();
  readonly #unreachable = new Set<string>();

  constructor(timeline: Timeline, random: Random) {
    this.latencyMs = () => LATENCY_MS_MIN + JITTER_MS * random.next();
    this.#medium = {
      timeline,
      random,
      clock: new Life(timeline),
      drawLatencyMs: () => this.latencyMs(),
      isReachable: (machine) => this.isReachable(machine),
      isBlocked: (one, other) => this.isBlocked(one, other),
      machineAt: (address) => this.#machineAt(address),
    };
  }

  /** Listens until the process ends, or the result is called. Clients must know which type of server an address has. */
  listen(host: NetworkHost, address: string, server: unknown): () => void {
    const listener = { host, server };
    if (!host.life.isDead) {
      this.#listeners.set(address, listener);
    }
    this.#machines.set(address, host.machine);
    return () => {
      if (this.#listeners.get(address) === listener) {
        this.#listeners.delete(address);
      }
    };
  }

  listens(address: string): boolean {
    return this.#listeners.has(address);
  }

  /** Closes the listeners and connections of a process that has died. */
  ended(life: Life): void {
    for (const [address, { host }] of this.#listeners) {
      if (host.life === life) {
        this.#listeners.delete(address);
      }
    }
    this.#open.ended(life);
  }

  isReachable(machine: string): boolean {
    return !this.#unreachable.has(machine);
  }

  /** Whether packets between two machines are lost. A machine always reaches itself. */
  isBlocked(one: string, other: string): boolean {
    return one !== other && !(this.isReachable(one) && this.isReachable(other));
  }

  /** An unreachable machine, unplugged or without power, is silent: its peers learn nothing. */
  setReachable(machine: string, isReachable: boolean): void {
    if (isReachable) {
      this.#unreachable.delete(machine);
    } else {
      this.#unreachable.add(machine);
    }
    this.#open.checkPaths();
  }

  /** Call it when the link faults of a process have changed. */
  faultsChanged(life: Life): void {
    this.#open.checkPaths(life);
  }

  /** Whether the kernel at the address would answer the client. That of a paused or dead process does. */
  acknowledges(client: NetworkHost, address: string): boolean {
    if (this.isBlocked(client.machine, this.#machineAt(address))) {
      return false;
    }
    return client.linkFaults?.isCut(address) !== true;
  }

  /** @param options when each side gives up; by default as on a connection to the API server */
  connect<Server>(client: NetworkHost, address: string, options: TcpOptions = goSockets.api): Connection<Server> {
    return new SimulatedConnection(this.#medium, this.#open, { client, address, options, listeners: this.#listeners });
  }

  #machineAt(address: string): string {
    return this.#machines.get(address) ?? address;
  }
}
