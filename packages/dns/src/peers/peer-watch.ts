import { type EndpointSlice, isConflict, isNotFound, objectKey, resources, type Stored } from '@wherry/api';
import { type ApiClient, type Informer, logPlan } from '@wherry/client';
import {
  type Clock,
  declareWait,
  type Logger,
  logWait,
  pause,
  type Random,
  routineClock,
  type Scope,
} from '@wherry/daemon';
import { encode } from 'dns-packet';
import type { Exchange } from '../forward/exchange.ts';
import type { Upstream } from '../forward/upstreams.ts';

export const MANAGER = 'wherry-dns';
const MANAGED_BY_LABEL = 'endpointslice.kubernetes.io/managed-by';

const PERIOD_MS = 1_000;
const ANSWER_MS_MAX = 1_000;
/** Consecutive failed probes before a peer is removed. A busy machine may miss one. */
const FAILURES_MAX = 3;

/** This wait is as long as three failed readiness probes. */
export const SILENT_PEER = declareWait({
  id: 'dns-readiness',
  kind: 'silence',
  awaits: 'peer',
  reason: 'another name server did not answer',
  ms: 30_000,
  upstream: {
    source: 'cmd/kubeadm/app/phases/addons/dns/manifests.go, readinessProbe',
    length: '20 to 30 s (periodSeconds and failureThreshold)',
  },
  standing: {
    kind: 'unchecked',
    why: "CoreDNS does not run in the lab. Wherry's name servers probe each other in the place of a kubelet.",
  },
});

export interface PeerWatchOptions {
  readonly client: ApiClient;
  readonly slices: Informer<Stored<EndpointSlice>>;
  /** `namespace/name` of this server's own slices. */
  readonly ownKeys: readonly string[];
  /** Sends a query over UDP. */
  readonly exchange: Exchange;
  /** A peer that is silent stays at least this long. One whose port is closed does not, as a kubelet would see its exit. */
  readonly silentMsMax: number;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/**
 * Probes the other DNS servers and deletes the EndpointSlice of one that does not respond. A killed server cannot
 * remove itself, and no kubelet probes it. A server that is alive after all publishes itself again at once.
 */
export class PeerWatch {
  readonly #options: PeerWatchOptions;
  readonly #failures = new Map<string, { readonly count: number; readonly sinceMs: number }>();

  constructor(options: PeerWatchOptions) {
    this.#options = options;
  }

  run(scope: Scope): void {
    scope.run('watch other name servers', async (signal) => {
      await this.#options.slices.synced(signal);
      while (await pause(routineClock(this.#options.clock), PERIOD_MS, signal)) {
        await this.#probeAll(signal);
      }
    });
  }

  /** The slices of the other servers. */
  get peers(): readonly Stored<EndpointSlice>[] {
    const { slices, ownKeys } = this.#options;
    return slices
      .list()
      .filter((slice) => slice.metadata.labels?.[MANAGED_BY_LABEL] === MANAGER && !ownKeys.includes(objectKey(slice)));
  }

  async #probeAll(signal: AbortSignal): Promise<void> {
    const { peers } = this;
    const known = new Set(peers.map(objectKey));
    for (const key of this.#failures.keys()) {
      if (!known.has(key)) {
        this.#failures.delete(key);
      }
    }
    await Promise.all(peers.map((slice) => this.#probe(slice, signal)));
  }

  async #probe(slice: Stored<EndpointSlice>, signal: AbortSignal): Promise<void> {
    const { clock, silentMsMax } = this.#options;
    const key = objectKey(slice);
    const address = slice.endpoints?.[0]?.addresses[0];
    const port = slice.ports?.find(({ protocol }) => protocol === 'UDP')?.port;
    if (address === undefined || port === undefined) {
      return;
    }
    const askedAtMs = clock.monotonicMs();
    if (await this.#responds({ address, port })) {
      this.#failures.delete(key);
      return;
    }
    const earlier = this.#failures.get(key);
    const count = (earlier?.count ?? 0) + 1;
    const sinceMs = earlier?.sinceMs ?? askedAtMs;
    this.#failures.set(key, { count, sinceMs });
    const nowMs = clock.monotonicMs();
    // A closed port fails the query long before its timeout.
    const isRefused = nowMs - askedAtMs < ANSWER_MS_MAX / 2;
    const isGone = count >= FAILURES_MAX && (isRefused || nowMs - sinceMs >= silentMsMax);
    if (!isGone || signal.aborted) {
      return;
    }
    logWait(this.#options.logger, { ...SILENT_PEER, ms: nowMs - sinceMs + PERIOD_MS, key });
    await this.#remove(slice, signal);
  }

  async #responds(upstream: Upstream): Promise<boolean> {
    const { exchange, clock, random } = this.#options;
    const id = random.integer(0x1_0000);
    // Any response counts, also an error.
    const request = encode({ type: 'query', id, questions: [{ type: 'A', name: 'localhost' }] });
    const accepts = (response: Buffer) => response.length >= 2 && response.readUInt16BE(0) === id;
    try {
      await exchange({ upstream, request, timeoutMs: ANSWER_MS_MAX, clock, accepts });
      return true;
    } catch {
      // The failure is logged when the endpoint is removed.
      return false;
    }
  }

  async #remove(slice: Stored<EndpointSlice>, signal: AbortSignal): Promise<void> {
    const { client, logger } = this.#options;
    const { name, namespace = '', uid, resourceVersion } = slice.metadata;
    const key = objectKey(slice);
    try {
      await client.delete(resources.endpointslices, name, { namespace, preconditions: { uid }, signal });
      logPlan(logger, {
        controller: 'dns-peers',
        key,
        inputs: [{ key: `endpointslices/${key}`, resourceVersion }],
        why: `this name server has not answered ${FAILURES_MAX} times or more`,
        actions: [{ verb: 'delete', key: `endpointslices/${key}` }],
      });
    } catch (error) {
      if (!isNotFound(error) && !isConflict(error)) {
        logger.warn({ err: error, key }, 'cannot remove the endpoint of a dead name server');
      }
    }
  }
}
