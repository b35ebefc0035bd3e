import type { ClientFault, FaultRegistry } from '@wherry/daemon';
import type { RequestInfo } from '../request/request-info.ts';
import { type Client, matchesClient, matchesRequest } from './match-client.ts';

/** Beyond this many pairs of client and resource, the pair that expired first gets its history back. */
const EXPIRIES_MAX = 1_000;

/** The events that `stall-watch --expire` has dropped. Its client cannot ask for them again after the fault's end. */
export class ExpiredHistory {
  /** The map has one entry for each client and resource, the oldest first. */
  readonly #expiries = new Map<string, { readonly fault: ClientFault; readonly revision: number }>();

  /** @param revision that of the watch cache */
  constructor(registry: FaultRegistry, revision: () => number) {
    const expiring = () => registry.all('client').filter((fault) => fault.effect === 'stall-watch' && fault.expire);
    let active = expiring();
    registry.onChange(() => {
      const before = active;
      active = expiring();
      for (const fault of before) {
        if (!active.includes(fault)) {
          this.#add(fault, revision());
        }
      }
    });
  }

  /** @returns 0 if no fault has dropped events of this watch */
  oldestRevision(client: Client, info: RequestInfo): number {
    let oldest = 0;
    for (const { fault, revision } of this.#expiries.values()) {
      if (matchesClient(fault, client) && matchesRequest(fault, info)) {
        oldest = Math.max(oldest, revision);
      }
    }
    return oldest;
  }

  #add(fault: ClientFault, revision: number): void {
    const key = JSON.stringify([fault.user, fault.agent, fault.resource]);
    this.#expiries.delete(key);
    this.#expiries.set(key, { fault, revision });
    const [first] = this.#expiries.keys();
    if (this.#expiries.size > EXPIRIES_MAX && first !== undefined) {
      this.#expiries.delete(first);
    }
  }
}
