// Writes allocations and reservations to ResourceClaims.
// Upstream: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go, Reserve, PreBind and PostFilter.
import {
  type AllocationResult,
  hasFinalizer,
  ignoreErrors,
  isBeingDeleted,
  isConflict,
  isNotFound,
  isReservedFor,
  type Node,
  objectKey,
  RESOURCE_CLAIM_FINALIZER,
  resources,
  type Stored,
  statusReservedFor,
} from '@wherry/api';
import { type ApiClient, logPlan } from '@wherry/client';
import type { Clock, Logger, Scope } from '@wherry/daemon';
import { jsonEqual, messageOf, rfc3339 } from '@wherry/formats';
import type { Devices } from '../cluster/devices.ts';
import type { Claim } from '../devices/device-view.ts';
import type { PodClaimsCache } from '../devices/pod-claims.ts';
import type { DeviceLimits } from '../framework/plugin.ts';
import type { PodInfo } from '../framework/pod-info.ts';
import { isRejection, type Reservation } from './binder.ts';

/** Writes for one claim and pod, if they conflict or get no response. */
const WRITES_MAX = 8;
const RETRY_MS = 1_000;

export interface ClaimReserverOptions {
  readonly client: ApiClient;
  readonly devices: Devices;
  readonly cache: PodClaimsCache;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly scope: Scope;
}

interface Pending {
  /** The claim as it was last read or written. */
  claim: Claim;
  /** Undefined if the claim is already allocated. */
  readonly allocation: AllocationResult | undefined;
  readonly finish: ((last: Claim) => void) | undefined;
}

export class ClaimReserver {
  readonly #options: ClaimReserverOptions;
  /** The last write that has begun for each claim. Pods that share a claim take turns, since they would conflict. */
  readonly #writes = new Map<string, Promise<void>>();

  constructor(options: ClaimReserverOptions) {
    this.#options = options;
  }

  /** Takes the devices that the filter found on the node. Undefined if the pod has no claims. */
  reserve(info: PodInfo, node: Stored<Node> | undefined, { nodeStepsMax }: DeviceLimits): Reservation | undefined {
    const { cache, devices } = this.#options;
    if (info.pod.spec?.resourceClaims === undefined) {
      return undefined;
    }
    const claims = cache.of(info.pod, nodeStepsMax);
    const fit = node === undefined || claims.problem !== undefined ? undefined : claims.fit(node);
    const allocations = fit?.kind === 'allocated' ? fit.allocations : undefined;
    const all = claims.claims.map((claim): Pending => {
      const allocation = allocations?.get(claim);
      return { claim, allocation, finish: allocation && devices.assume(claim, allocation) };
    });
    return {
      plugin: 'DynamicResources',
      isQuick: true,
      preBind: async (signal) => {
        // A profile may have this plugin at Reserve but not at Filter.
        if (allocations === undefined) {
          throw new Error('claim allocation not found for node');
        }
        for (const pending of all) {
          await this.#inTurn(pending.claim, () => this.#bind(pending, info, signal));
        }
      },
      release: () => {
        for (const { finish, claim } of all) {
          finish?.(claim);
        }
      },
    };
  }

  /**
   * If a pod fits nowhere, this releases a claim whose devices are on a node that cannot take the pod.
   * @returns the message, if it has done so
   */
  deallocate({ pod, key }: PodInfo, { nodeStepsMax }: DeviceLimits): string | undefined {
    const { cache, client, logger, scope } = this.#options;
    if (pod.spec?.resourceClaims === undefined) {
      return undefined;
    }
    const claim = cache.of(pod, nodeStepsMax).deallocatable(pod);
    if (claim === undefined) {
      return undefined;
    }
    scope.run('deallocate', async (signal) => {
      try {
        const options = { subresource: 'status', signal };
        const written = await client.update(resources.resourceclaims, { ...claim, status: {} }, options);
        this.#log(key, claim, written, 'no node that reaches its devices can take the pod');
      } catch (error) {
        // A change of the claim queues the pod again.
        if (isConflict(error) || isNotFound(error) || signal.aborted) {
          return;
        }
        logger.warn({ err: error, claim: objectKey(claim) }, 'cannot deallocate a claim');
      }
    });
    return 'deallocation of ResourceClaim completed';
  }

  async #inTurn({ metadata: { uid } }: Claim, write: () => Promise<void>): Promise<void> {
    const turn = (this.#writes.get(uid) ?? Promise.resolve()).then(write, write);
    this.#writes.set(uid, turn);
    try {
      await turn;
    } finally {
      if (this.#writes.get(uid) === turn) {
        this.#writes.delete(uid);
      }
    }
  }

  /** Every write is followed by its response or by a read, so `pending.claim` ends up showing its outcome. */
  async #bind(pending: Pending, { pod, key: podKey }: PodInfo, signal: AbortSignal): Promise<void> {
    const { client, clock } = this.#options;
    const { claim: cached, allocation } = pending;
    const key = objectKey(cached);
    let problem: unknown;
    for (let writes = 0; ; writes++) {
      const claim = await this.#read(cached, signal);
      if (claim?.metadata.uid !== cached.metadata.uid) {
        throw new Error(`claim ${key} got deleted in the meantime`);
      }
      pending.claim = claim;
      const present = claim.status?.allocation;
      const isAsPlanned = jsonEqual(present?.nodeSelector, (allocation ?? cached.status?.allocation)?.nodeSelector);
      if (present !== undefined && isAsPlanned && isReservedFor(claim, pod)) {
        return;
      }
      if (isBeingDeleted(claim)) {
        throw new Error(`claim ${key} got deleted in the meantime`);
      }
      if (allocation === undefined ? !isAsPlanned : present !== undefined) {
        throw new Error(`claim ${key} got allocated elsewhere in the meantime`);
      }
      if (writes === WRITES_MAX) {
        throw problem;
      }
      try {
        if (allocation !== undefined && !hasFinalizer(claim, RESOURCE_CLAIM_FINALIZER)) {
          const finalizers = [...(claim.metadata.finalizers ?? []), RESOURCE_CLAIM_FINALIZER];
          const kept = { ...claim, metadata: { ...claim.metadata, finalizers } };
          pending.claim = await client.update(resources.resourceclaims, kept, { signal });
          this.#log(podKey, cached, pending.claim, 'the claim must stay while it has devices', 'add-finalizer');
        }
        const timed = allocation && { ...allocation, allocationTimestamp: rfc3339(clock.now()) };
        const status = { ...statusReservedFor(claim, pod), ...(timed && { allocation: timed }) };
        const options = { subresource: 'status', signal };
        pending.claim = await client.update(resources.resourceclaims, { ...pending.claim, status }, options);
        this.#log(podKey, cached, pending.claim, `pod ${podKey} needs its devices`);
        return;
      } catch (error) {
        const what = allocation === undefined ? 'reservation' : 'allocation and reservation';
        problem = new Error(`add ${what} to claim ${key}: ${messageOf(error)}`, { cause: error });
        if (isConflict(error)) {
          continue;
        }
        if (isRejection(error)) {
          throw problem;
        }
        await clock.sleep(RETRY_MS, signal);
      }
    }
  }

  /** Retries until the API server responds, because the devices may have been written. Undefined if the claim is gone. */
  async #read({ metadata: { name, namespace = '' } }: Claim, signal: AbortSignal): Promise<Claim | undefined> {
    const { client, clock } = this.#options;
    for (;;) {
      try {
        return await client.get(resources.resourceclaims, name, { namespace, signal }).catch(ignoreErrors(isNotFound));
      } catch (error) {
        if (isRejection(error)) {
          throw error;
        }
        await clock.sleep(RETRY_MS, signal);
      }
    }
  }

  #log(podKey: string, before: Claim, written: Claim, why: string, verb = 'update-status'): void {
    const key = `resourceclaims/${objectKey(before)}`;
    logPlan(this.#options.logger, {
      controller: 'scheduler',
      key: podKey,
      inputs: [{ key, resourceVersion: before.metadata.resourceVersion }],
      why,
      actions: [{ verb, key, resourceVersion: written.metadata.resourceVersion }],
    });
  }
}
