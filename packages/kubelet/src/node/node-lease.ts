// The node's heartbeat: a Lease in kube-node-lease that is renewed four times in its duration (KEP-589).
// Upstream: k8s.io/component-helpers/apimachinery/lease/controller.go.

import { isConflict, isNotFound, type Lease, type Node, resources, StatusError } from '@wherry/api';
import { type ApiClient, withoutManagedFields, withTimeout } from '@wherry/client';
import { type Clock, type Logger, pause, routineClock } from '@wherry/daemon';
import { exponentialBackoffMs, messageOf, rfc3339Micro } from '@wherry/formats';

const NAMESPACE = 'kube-node-lease';
const RENEWALS_PER_DURATION = 4;
/** The default of --node-status-update-frequency. */
export const STATUS_CHECK_MS_DEFAULT = 10_000;
const ATTEMPTS_WITHOUT_BACKOFF = 5;
const BACKOFF_MS_MIN = 200;
const BACKOFF_MS_MAX = 7_000;
const QUICK_RETRY_MS = 1_000;

/** A write of the lease or of the node's status is given up after this time, so that one lost request costs no node. */
export const heartbeatTimeoutMs = (statusCheckMs: number, leaseSeconds: number): number =>
  Math.min(statusCheckMs, leaseSeconds * 1000);

/** The wait after a number of failures in a row. */
export type LeaseRetry = (failures: number, periodMs: number) => number;

export const upstreamLeaseRetry: LeaseRetry = (failures) =>
  failures <= ATTEMPTS_WITHOUT_BACKOFF
    ? 0
    : exponentialBackoffMs(BACKOFF_MS_MIN, BACKOFF_MS_MAX, failures - ATTEMPTS_WITHOUT_BACKOFF - 1);

/** With the mitigation `quick-reconnect`. */
export const quickLeaseRetry: LeaseRetry = (_failures, periodMs) => Math.min(periodMs, QUICK_RETRY_MS);

/** How the lease and the node's status are written. */
export interface Heartbeat {
  /** The timeout of one write. By default it is the one that the default flags give. */
  readonly timeoutMs?: number;
  /** Called at each failure that follows another. */
  readonly onRepeatedFailure?: (() => void) | undefined;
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
  /** @default quickLeaseRetry */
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
    if (!isNotFound(error)) throw error;
  }
  const uid = options.node()?.metadata?.uid;
  if (uid === undefined) throw new MissingOwner(`nodes "${nodeName}" not found`);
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
  if (held === undefined) return withoutManagedFields(await acquire(options, signal));
  try {
    const renewed = { ...held, spec: spec(options) };
    return withoutManagedFields(
      await options.client.update(resources.leases, renewed, { skipsManagedFields: true, signal }),
    );
  } catch (error) {
    // Another client changed or deleted the lease. The next attempt acquires it again.
    if (!isConflict(error) && !isNotFound(error)) throw error;
    options.logger.warn({ err: messageOf(error) }, 'Failed to update lease');
    options.logger.info({}, FALLBACK);
    return undefined;
  }
}

const FALLBACK = 'failed to update lease using latest lease, fallback to ensure lease';

/** After five failed updates upstream reads the lease. That fails too, unless only its writes are refused. */
function logFailure(logger: Logger, error: unknown, failures: number, isHeld: boolean): void {
  const isRefused = error instanceof StatusError && error.code === 403;
  const isUpdate = isHeld && (failures <= ATTEMPTS_WITHOUT_BACKOFF || isRefused);
  logger.warn({ err: error }, isUpdate ? 'Failed to update lease' : 'Failed to ensure lease exists, will retry');
  if (!isUpdate || failures % ATTEMPTS_WITHOUT_BACKOFF !== 0) return;
  const err = `failed ${ATTEMPTS_WITHOUT_BACKOFF} attempts to update lease`;
  logger.warn({ err }, failures === ATTEMPTS_WITHOUT_BACKOFF ? FALLBACK : 'Will retry updating lease');
}

/** Renews until the signal aborts. */
export async function keepNodeLease(options: NodeLeaseOptions, signal: AbortSignal): Promise<void> {
  const periodMs = (options.durationSeconds * 1000) / RENEWALS_PER_DURATION;
  const timeoutMs = options.timeoutMs ?? heartbeatTimeoutMs(STATUS_CHECK_MS_DEFAULT, options.durationSeconds);
  const retry = options.retry ?? quickLeaseRetry;
  const clock = routineClock(options.clock);
  let lease: Lease | undefined;
  let isFirst = true;
  let failures = 0;
  while (!signal.aborted) {
    let waitMs = periodMs;
    try {
      lease = await withTimeout(options.clock, timeoutMs, (timeout) => renew(options, lease, timeout));
      failures = 0;
      if (lease === undefined) waitMs = Math.min(periodMs, 200);
      else if (isFirst) waitMs = options.firstWaitMs ?? periodMs;
      if (lease !== undefined) isFirst = false;
      if (lease !== undefined && options.alignMs !== undefined) {
        waitMs = Math.max(0, waitMs - ((clock.monotonicMs() + waitMs) % options.alignMs));
      }
    } catch (error) {
      if (error instanceof MissingOwner) {
        const fields = { err: error.message, node: options.nodeName };
        options.logger.warn(fields, 'Failed to get node when trying to set owner ref to the node lease');
        options.logger.warn(fields, 'Failed to prepare lease');
        await pause(clock, periodMs, signal);
        continue;
      }
      failures++;
      logFailure(options.logger, error, failures, lease !== undefined);
      if (failures > 1) options.onRepeatedFailure?.();
      waitMs = retry(failures, periodMs);
    }
    if (!(await pause(clock, waitMs, signal))) return;
  }
}
