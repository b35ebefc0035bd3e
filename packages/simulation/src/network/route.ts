import {
  type Clock,
  type FaultRegistry,
  logWait,
  type Random,
  type TcpError,
  type TcpPath,
  type TcpSide,
  type Wait,
} from '@wherry/daemon';
import type { Timeline } from '../time/timeline.ts';
import type { NetworkHost } from './host.ts';

/** What a connection needs of its network. */
export interface Medium {
  readonly timeline: Timeline;
  readonly random: Random;
  /** The kernels' clock, which no pause or skew affects. */
  readonly clock: Clock;
  drawLatencyMs(): number;
  isReachable(machine: string): boolean;
  isBlocked(one: string, other: string): boolean;
  machineAt(address: string): string;
}

/** The way of one connection's packets. The client's link faults and an unreachable machine lose them. */
export class Route implements TcpPath {
  readonly client: NetworkHost;
  readonly address: string;
  readonly clock: Clock;
  readonly random: Random;
  readonly onError: (side: TcpSide, code: TcpError) => void;
  readonly #medium: Medium;
  readonly #serverMachine: string;
  readonly #lastArrivalMs = { client: 0, server: 0 };

  constructor(medium: Medium, client: NetworkHost, address: string, onError: Route['onError']) {
    this.client = client;
    this.address = address;
    this.clock = medium.clock;
    this.random = medium.random;
    this.onError = onError;
    this.#medium = medium;
    this.#serverMachine = medium.machineAt(address);
  }

  /** The client's faults, if it has any. They end with its process. */
  get faults(): FaultRegistry | undefined {
    const { linkFaults, life } = this.client;
    return linkFaults === undefined || linkFaults.isEmpty || life.isDead ? undefined : linkFaults;
  }

  get #isBlocked(): boolean {
    return this.#medium.isBlocked(this.client.machine, this.#serverMachine);
  }

  /** Whether it is due to that side's machine that no packet gets through. */
  isUnplugged(side: TcpSide): boolean {
    return this.#isBlocked && !this.#medium.isReachable(side === 'client' ? this.client.machine : this.#serverMachine);
  }

  isClear(): boolean {
    return !this.#isBlocked && this.faults?.isLossy(this.address) !== true;
  }

  loses(from: TcpSide): boolean {
    return this.#isBlocked || this.faults?.loses(this.address, from === 'client' ? 'out' : 'in') === true;
  }

  carry(from: TcpSide, arrive: () => void): void {
    const { timeline } = this.#medium;
    const { nowMs } = timeline;
    const arrivalMs = Math.max(this.#lastArrivalMs[from], nowMs + this.#medium.drawLatencyMs());
    this.#lastArrivalMs[from] = arrivalMs;
    timeline.after(arrivalMs - nowMs, arrive);
  }

  /** As on real processes, the client logs the waits of both directions. */
  onWait(wait: Wait): void {
    if (this.client.logger !== undefined) {
      logWait(this.client.logger, wait);
    }
  }
}
