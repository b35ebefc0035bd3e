import type { Clock } from '@wherry/daemon';
import type { EndpointChooser } from './endpoint-chooser.ts';
import type { ReadMemory } from './read-memory.ts';

/** A socket on one address and port of a Service. */
export interface Listener {
  /**
   * Resolves when it listens.
   * @throws when the address cannot be bound
   */
  open(): Promise<void>;
  /** Called when the rule's endpoints have changed. */
  refresh(): void;
  /** Stops accepting clients. Established TCP connections continue. */
  close(): void;
}

export interface ListenerOptions {
  readonly address: string;
  readonly port: number;
  readonly kind: 'internal' | 'external';
  readonly chooser: EndpointChooser;
  readonly clock: Clock;
  readonly load: ActiveClients;
  readonly memory: ReadMemory;
  /** Whether loadBalancerSourceRanges allow the client. */
  readonly admits: (clientIp: string) => boolean;
}

/** Counts the connections and UDP sessions of all listeners, and closes them on shutdown. */
export class ActiveClients {
  readonly #max: number;
  readonly #open = new Set<() => void>();

  constructor(max: number) {
    this.#max = max;
  }

  get full(): boolean {
    return this.#open.size >= this.#max;
  }

  /**
   * @param end closes the connection
   * @returns a function that unregisters it
   */
  add(end: () => void): () => void {
    this.#open.add(end);
    return () => {
      this.#open.delete(end);
    };
  }

  endAll(): void {
    for (const end of [...this.#open]) {
      end();
    }
  }
}
