import type { Random } from '@wherry/daemon';
import { Life } from '../time/life.ts';
import type { Timeline } from '../time/timeline.ts';
import { type Connection, OpenConnections, SimulatedConnection } from './connection.ts';
import type { NetworkHost } from './host.ts';
import type { Medium } from './lane.ts';

export type { Connection, NetworkHost };

/** A message on a local network takes this long, and up to the jitter longer. */
const LATENCY_MS_MIN = 0.05;
const JITTER_MS = 0.1;

interface Listener {
  readonly host: NetworkHost;
  readonly server: unknown;
}

/** Which process listens at which address, and which machines can reach each other. */
export class Network {
  /** Draws the time that a message travels. The default is that of a local network. */
  latencyMs: () => number;
  readonly #medium: Medium;
  readonly #listeners = new Map<string, Listener>();
  /** The machine of every address that was ever listened on. */
  readonly #machines = new Map<string, string>();
  readonly #open = new OpenConnections();
  readonly #unreachable = new Set<string>();
  /** Arrivals that wait until a machine is reachable again, as TCP would retransmit them. */
  readonly #held: (() => void)[] = [];

  constructor(timeline: Timeline, random: Random) {
    this.latencyMs = () => LATENCY_MS_MIN + JITTER_MS * random.next();
    this.#medium = {
      timeline,
      random,
      clock: new Life(timeline),
      drawLatencyMs: () => this.latencyMs(),
      isBlocked: (one, other) => this.isBlocked(one, other),
      retransmitLater: (arrive) => {
        this.#held.push(arrive);
      },
    };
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
    for (const [address, { host }] of this.#listeners) {
      if (host.life === life) this.#listeners.delete(address);
    }
    this.#open.closeAll(life);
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
    if (!isReachable) {
      this.#unreachable.add(machine);
      return;
    }
    if (this.isReachable(machine)) return;
    this.#unreachable.delete(machine);
    // Arrivals that another machine still blocks are held again.
    const held = this.#held.splice(0);
    for (const arrive of held) arrive();
  }

  /** Whether the kernel at the address would answer the client. That of a paused or dead process does. */
  acknowledges(client: NetworkHost, address: string): boolean {
    if (this.isBlocked(client.machine, this.#machineAt(address))) return false;
    return client.linkFaults?.isCut(address) !== true;
  }

  connect<Server>(client: NetworkHost, address: string): Connection<Server> {
    const listener = this.#listeners.get(address);
    const ends = { client, server: listener?.host, serverAddress: address, serverMachine: this.#machineAt(address) };
    return new SimulatedConnection(this.#medium, this.#open, ends, listener?.server as Server);
  }

  #machineAt(address: string): string {
    return this.#machines.get(address) ?? address;
  }
}
