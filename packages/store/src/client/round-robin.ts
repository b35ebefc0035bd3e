// Upstream: etcd, client/v3 (retry_interceptor.go, retry.go), and gRPC's round_robin balancer.
import { declareWait } from '@wherry/daemon';
import { setNewest } from '@wherry/formats';
import { isStoreError, isUnavailable, StoreError } from '../schema/errors.ts';
import { requests } from '../schema/frames.ts';
import type { StoreConnection } from '../transport/connection.ts';
import type { Caller, Endpoints, EndpointsParts, RequestKind } from './endpoints.ts';
import { ResourceConnection } from './resource-connection.ts';
import { BACKOFF_MS_MIN, type Balancer, Subchannel } from './subchannel.ts';

const ATTEMPTS_MAX = 100;
/** The pause after a quorum of members has failed a request. */
const RETRY = declareWait({
  id: 'store-client-retry',
  ms: 25,
  upstream: {
    source: 'vendor/go.etcd.io/etcd/client/v3/options.go, defaultBackoffWaitBetween',
    length: '25 ms after a quorum of members has failed, for 100 attempts',
  },
  standing: { kind: 'short' },
});
const RETRY_JITTER = 0.1;
/** Beyond this many resources, the one that was first used longest ago begins anew. */
const RESOURCES_MAX = 2_000;

/** What is left of upstream's client for one resource. */
interface ResourceClient {
  readonly connections: readonly ResourceConnection[];
  turn: number;
}

/**
 * Sends requests to all connected members in turn, as etcd's client does. It does not know which one leads, and it
 * takes no member out of the turn for being slow or having no leader: only a closed connection does that.
 */
export class RoundRobin implements Endpoints {
  readonly #parts: EndpointsParts;
  readonly #stop = new AbortController();
  readonly #subchannels: readonly Subchannel[];
  /** Requests that wait for any connection. Each has a deadline. */
  readonly #waiting = new Set<() => void>();
  readonly #resources = new Map<string, ResourceClient>();
  #turn: number;

  constructor(parts: EndpointsParts) {
    this.#parts = parts;
    this.#turn = parts.random.integer(parts.endpoints.length);
    const { firstBackoffMsMax = BACKOFF_MS_MIN } = parts;
    let fixedPauseMs = firstBackoffMsMax < BACKOFF_MS_MIN ? Math.max(firstBackoffMsMax, RETRY.ms) : undefined;
    const balancer: Balancer = {
      onReady: () => {
        fixedPauseMs = undefined;
        this.#wake();
      },
      isAnyReady: () => this.#subchannels.some(({ isReady }) => isReady),
      fixedPauseMs: () => fixedPauseMs,
    };
    this.#subchannels = parts.endpoints.map((endpoint) => new Subchannel(parts, endpoint, balancer));
    for (const subchannel of this.#subchannels) {
      void subchannel.run(this.#stop.signal);
    }
  }

  get closed(): boolean {
    return this.#stop.signal.aborted;
  }

  async connection(signal: AbortSignal): Promise<StoreConnection> {
    for (;;) {
      this.#stop.signal.throwIfAborted();
      signal.throwIfAborted();
      const ready = this.#subchannels.filter(({ isReady }) => isReady);
      const subchannel = ready[this.#turn % ready.length];
      this.#turn++;
      const next = subchannel?.use();
      if (next !== undefined) {
        return next;
      }
      await this.#change(signal);
    }
  }

  async caller(signal: AbortSignal, resource: string | undefined): Promise<Caller> {
    // A sole member has the watch of every resource, so all find its silence as the shared connection does.
    if (resource === undefined || this.#subchannels.length === 1) {
      return this.connection(signal);
    }
    const client = this.#resources.get(resource) ?? this.#addResource(resource);
    for (;;) {
      this.#stop.signal.throwIfAborted();
      signal.throwIfAborted();
      const ready = client.connections.filter(({ isReady }) => isReady);
      const next = ready[client.turn % ready.length];
      client.turn++;
      if (next !== undefined) {
        return next;
      }
      await this.#change(signal);
    }
  }

  #addResource(resource: string): ResourceClient {
    const parts = this.#parts;
    const watched = parts.random.integer(parts.endpoints.length);
    const common = { parts, onReady: () => this.#wake(), stop: this.#stop.signal };
    const connections = this.#subchannels.map(
      (subchannel, index) => new ResourceConnection({ ...common, subchannel, hasWatch: index === watched }),
    );
    const client = { connections, turn: parts.random.integer(parts.endpoints.length) };
    setNewest(this.#resources, resource, client, RESOURCES_MAX);
    return client;
  }

  notLeader(): void {}

  retryDelayMs(method: RequestKind, error: StoreError, attempt: number): number | undefined {
    if (attempt + 1 >= ATTEMPTS_MAX || !mayRepeat(method, error)) {
      return undefined;
    }
    const { endpoints, random } = this.#parts;
    const quorum = Math.floor(endpoints.length / 2) + 1;
    const hasTriedQuorum = (attempt + 1) % quorum === 0;
    if (!hasTriedQuorum) {
      return 0;
    }
    const jitter = RETRY_JITTER * (2 * random.next() - 1);
    return RETRY.ms * (1 + jitter);
  }

  close(): void {
    this.#stop.abort(new StoreError('unavailable', { detail: 'the client is closed' }));
    for (const connection of [...this.#resources.values()].flatMap(({ connections }) => connections)) {
      connection.close();
    }
    this.#wake();
  }

  /** Resolves when a member has connected, the client is closed or the signal aborts. */
  #change(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        this.#waiting.delete(done);
        signal.removeEventListener('abort', done);
        resolve();
      };
      this.#waiting.add(done);
      signal.addEventListener('abort', done);
    });
  }

  #wake(): void {
    for (const done of [...this.#waiting]) {
      done();
    }
  }
}

function mayRepeat({ kind, repeatable }: RequestKind, error: StoreError): boolean {
  // The request was never sent, or the member held it for want of a leader until its own deadline.
  if (isStoreError(error, 'unavailable', 'deadline')) {
    return true;
  }
  // A second grant only leaves an unused lease, which expires.
  const isHarmless = repeatable || kind === requests.leaseGrant || kind === requests.leaseRevoke;
  return isHarmless && isUnavailable(error);
}
