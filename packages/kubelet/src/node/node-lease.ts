// The node's heartbeat: a Lease in kube-node-lease that is renewed four times in its duration (KEP-589).
// Upstream: k8s.io/component-helpers/apimachinery/lease/controller.go.

import { isConflict, isNotFound, type Lease, type Node, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound, withoutManagedFields, withTimeout } from '@wherry/client';
import {
  type Clock,
  jitter,
  type Logger,
  logWait,
  logWaitFromNow,
  pause,
  type Random,
  routineClock,
} from '@wherry/daemon';
import { exponentialBackoffMs, messageOf, rfc3339Micro } from '@wherry/formats';
import { HEARTBEAT_TIMEOUT, LEASE_BACKOFF, LEASE_PERIOD, STATUS_CHECK } from './waits.ts';

const NAMESPACE = 'kube-node-lease';
const ATTEMPTS_WITHOUT_BACKOFF = 5;
const BACKOFF_MS_MAX = 7_000;
const JITTER_FACTOR = 0.04;

const UNANSWERED = { ...HEARTBEAT_TIMEOUT, reason: "a renewal of the node's Lease had no answer" };

export const leasePeriodMs = (durationSeconds: number): number => durationSeconds * 1000 * LEASE_PERIOD.share;

/** A write of the lease or of the node's status is given up after this time, so that one lost request costs no node. */
export const heartbeatTimeoutMs = (statusCheckMs: number, leaseSeconds: number): number =>
  Math.min(statusCheckMs, leaseSeconds * 1000);

/**
 * The wait after a number of failures in a row.
 * @param isGivenUp whether five updates have failed although the lease could be read before them
 */
export type LeaseRetry = (failures: number, periodMs: number, isGivenUp: boolean) => number;

export const upstreamLeaseRetry: LeaseRetry = (failures, periodMs, isGivenUp) => {
  if (isGivenUp) {
    return periodMs;
  }
  const backoffs = failures - ATTEMPTS_WITHOUT_BACKOFF - 1;
  return backoffs < 0 ? 0 : exponentialBackoffMs(LEASE_BACKOFF.ms, BACKOFF_MS_MAX, backoffs);
};

/** The mitigation `quick-reconnect`. */
export function steadyLeaseRetry(retryMs: number): LeaseRetry {
  return (_failures, periodMs) => Math.min(periodMs, retryMs);
}

/** How the lease and the node's status are written. */
export interface Heartbeat {
  /** The timeout of one write. By default it is the one that the default flags give. */
  readonly timeoutMs?: number;
  /** Called at each failure that follows another. */
  readonly onRepeatedFailure?: (() => void) | undefined;
  /** Each period is up to 4 % longer, so that nodes which started together drift apart. */
  readonly random: Random;
}

export function jitteredPeriodMs({ random }: Heartbeat, periodMs: number): number {
  return jitter(random, periodMs, JITTER_FACTOR);
}

export interface NodeLeaseOptions extends Heartbeat {
  readonly client: ApiClient;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly nodeName: string;
  readonly durationSeconds: number;
  /** The registered node, which becomes the lease's owner. */
  readonly node: () => Node | undefined;
  /**
   * Delay after the first renewal. Nodes that start together spread it over the period.
   * @default the period
   */
  readonly firstWaitMs?: number;
  /** @default upstreamLeaseRetry */
  readonly retry?: LeaseRetry;
  /** Renewals are brought forward to a multiple of this time, so that those of one process are sent together. */
  readonly alignMs?: number;
}

function spec(options: NodeLeaseOptions) {
  return {
    holderIdentity: options.nodeName,
    leaseDurationSeconds: options.durationSeconds,
    renewTime: rfc3339Micro(options.clock.now()),
  };
}

/** A lease without an owner would outlive its node, and show a heartbeat of a node that was deleted. */
class MissingOwner extends Error {}

/**
 * Takes over the existing lease, or creates one that the node owns.
 * @throws MissingOwner
 */
async function acquire(options: NodeLeaseOptions, signal: AbortSignal): Promise<Lease> {
  const { client, nodeName } = options;
  try {
    return await client.patch(resources.leases, nodeName, { spec: spec(options) }, { namespace: NAMESPACE, signal });
  } catch (error) {
    if (!isNotFound(error)) {
      throw error;
    }
  }
  const uid = options.node()?.metadata?.uid;
  if (uid === undefined) {
    throw new MissingOwner(`nodes "${nodeName}" not found`);
  }
  const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: nodeName, uid }];
  const metadata = { name: nodeName, namespace: NAMESPACE, ownerReferences };
  return client.create(resources.leases, { metadata, spec: spec(options) }, { signal });
}

/** managedFields make up most of a lease, and the API server keeps them when an update omits them. */
async function renew(
  options: NodeLeaseOptions,
  held: Lease | undefined,
  signal: AbortSignal,
): Promise<Lease | undefined> {
  if (held === undefined) {
    return withoutManagedFields(await acquire(options, signal));
  }
  try {
    const renewed = { ...held, spec: spec(options) };
    return withoutManagedFields(
      await options.client.update(resources.leases, renewed, { skipsManagedFields: true, signal }),
    );
  } catch (error) {
    // Another client changed or deleted the lease. The next attempt acquires it again.
    if (!isConflict(error) && !isNotFound(error)) {
      throw error;
    }
    options.logger.warn({ err: messageOf(error) }, 'Failed to update lease');
    options.logger.info({}, FALLBACK);
    return undefined;
  }
}

const FALLBACK = 'failed to update lease using latest lease, fallback to ensure lease';

/** @returns undefined if the lease is gone */
async function read({ client, nodeName }: NodeLeaseOptions, signal: AbortSignal): Promise<Lease | undefined> {
  const lease = await unlessNotFound(client.get(resources.leases, nodeName, { namespace: NAMESPACE, signal }));
  return lease && withoutManagedFields(lease);
}

/** Renews until the signal aborts. */
export async function keepNodeLease(options: NodeLeaseOptions, signal: AbortSignal): Promise<void> {
  const clock = routineClock(options.clock);
  const keeper = new LeaseKeeper(options);
  while (!signal.aborted) {
    await pause(clock, await keeper.attempt(), signal);
  }
}

/**
 * Upstream's kubelet does not wait for its registration before it renews the lease. So the log of one that cannot
 * register also tells why it gets no lease.
 * @param registered ends the attempts
 */
export async function keepLeaseUnregistered(options: NodeLeaseOptions, registered: Promise<void>): Promise<void> {
  const ended = new AbortController();
  const retry: LeaseRetry = (failures) => exponentialBackoffMs(LEASE_BACKOFF.ms, BACKOFF_MS_MAX, failures - 1);
  const attempts = keepNodeLease({ ...options, retry, onRepeatedFailure: undefined }, ended.signal);
  await Promise.all([attempts, registered.then(() => ended.abort())]);
}

/** A round is five updates, then reads until one succeeds, and five more updates. The first renewal ends it. */
class LeaseKeeper {
  readonly #options: NodeLeaseOptions;
  readonly #periodMs: number;
  readonly #timeoutMs: number;
  #lease: Lease | undefined;
  #hasRenewed = false;
  /** The number of failures since the round began, or since it read the Lease. */
  #failures = 0;
  #hasRead = false;

  constructor(options: NodeLeaseOptions) {
    this.#options = options;
    this.#periodMs = leasePeriodMs(options.durationSeconds);
    this.#timeoutMs = options.timeoutMs ?? heartbeatTimeoutMs(STATUS_CHECK.ms, options.durationSeconds);
  }

  /** @returns the wait until the next attempt */
  async attempt(): Promise<number> {
    const options = this.#options;
    const { clock, logger, nodeName } = options;
    const startedMs = clock.monotonicMs();
    try {
      if (this.#lease !== undefined && this.#failures >= ATTEMPTS_WITHOUT_BACKOFF) {
        this.#lease = await withTimeout(clock, this.#timeoutMs, (signal) => read(options, signal));
        this.#failures = 0;
        this.#hasRead = true;
      }
      this.#lease = await withTimeout(clock, this.#timeoutMs, (signal) => renew(options, this.#lease, signal));
      this.#endRound();
      return this.#lease === undefined ? 0 : this.#nextRenewalMs();
    } catch (error) {
      if (error instanceof MissingOwner) {
        const fields = { err: error.message, node: nodeName };
        logger.warn(fields, 'Failed to get node when trying to set owner ref to the node lease');
        logger.warn(fields, 'Failed to prepare lease');
        return this.#periodMs;
      }
      const waitMs = this.#failed(error);
      const subject = { controller: 'node-lease', key: `${NAMESPACE}/${nodeName}` };
      logWait(logger, { ...UNANSWERED, ...subject, ms: clock.monotonicMs() - startedMs });
      logWaitFromNow(logger, { ...LEASE_BACKOFF, ...subject, ms: waitMs });
      return waitMs;
    }
  }

  #nextRenewalMs(): number {
    const { clock, firstWaitMs, alignMs } = this.#options;
    const waitMs = (this.#hasRenewed ? undefined : firstWaitMs) ?? jitteredPeriodMs(this.#options, this.#periodMs);
    this.#hasRenewed = true;
    if (alignMs === undefined) {
      return waitMs;
    }
    return Math.max(0, waitMs - ((routineClock(clock).monotonicMs() + waitMs) % alignMs));
  }

  /** @returns the wait until the next attempt */
  #failed(error: unknown): number {
    const { logger, retry = upstreamLeaseRetry, onRepeatedFailure } = this.#options;
    const failures = ++this.#failures;
    const isUpdate = this.#lease !== undefined && failures <= ATTEMPTS_WITHOUT_BACKOFF;
    const isLastUpdate = isUpdate && failures === ATTEMPTS_WITHOUT_BACKOFF;
    const isGivenUp = isLastUpdate && this.#hasRead;
    logger.warn({ err: error }, isUpdate ? 'Failed to update lease' : 'Failed to ensure lease exists, will retry');
    if (isLastUpdate) {
      const err = `failed ${ATTEMPTS_WITHOUT_BACKOFF} attempts to update lease`;
      logger.warn({ err }, isGivenUp ? 'Will retry updating lease' : FALLBACK);
    }
    if (failures > 1) {
      onRepeatedFailure?.();
    }
    if (isGivenUp) {
      this.#endRound();
    }
    return retry(failures, this.#periodMs, isGivenUp);
  }

  #endRound(): void {
    this.#failures = 0;
    this.#hasRead = false;
  }
}
