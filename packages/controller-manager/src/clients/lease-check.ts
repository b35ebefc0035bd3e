// Keeps the node lifecycle controller from judging nodes by a stale cache of Leases.
//
// The controller hears heartbeats through its cache. If that watch stalls or backs off, every node seems silent. So before
// a node counts as silent, its Lease is read from the API server. A Lease that differs shows a stale cache, and then no
// node is judged until the cache has reached that version. `wherry lab run stale-leases` shows it with and without this.
//
// Upstream: NodeControllerLeaseCircuitBreaker in pkg/controller/nodelifecycle/node_lifecycle_controller.go.
import { resources } from '@wherry/api';
import { unlessNotFound } from '@wherry/client';
import { inGoWording } from '@wherry/daemon';
import { describeError, isGateOn } from '@wherry/formats';
import { forEachConcurrently } from '../runtime/batches.ts';
import type { ControllerContext } from '../runtime/context.ts';

export const LEASE_NAMESPACE = 'kube-node-lease';

export interface CheckedNode {
  readonly name: string;
  /** Whether the node's grace period has passed. */
  readonly isSilent: boolean;
  /** The resourceVersion of the Lease whose renewal was last seen. */
  readonly leaseVersion: string | undefined;
}

export interface LeaseCheck {
  /** @returns the names of the nodes that this pass of the monitor must not judge */
  skipped(nodes: readonly CheckedNode[], signal: AbortSignal): Promise<ReadonlySet<string>>;
}

const trustsCache: LeaseCheck = { skipped: async () => new Set() };

export function leaseCheckOf(context: ControllerContext): LeaseCheck {
  return isGateOn(context, 'NodeControllerLeaseCircuitBreaker') ? new CircuitBreaker(context) : trustsCache;
}

/** Upstream's nodeUpdateWorkerSize. */
const READS_MAX = 8;

class CircuitBreaker implements LeaseCheck {
  readonly #context: ControllerContext;
  /** The newest version of a Lease that was read from the server, and that the cache lacked. */
  #liveVersion = 0n;

  constructor(context: ControllerContext) {
    this.#context = context;
  }

  async skipped(nodes: readonly CheckedNode[], signal: AbortSignal): Promise<ReadonlySet<string>> {
    const skipped = new Set<string>();
    const check = async (node: CheckedNode): Promise<void> => {
      const err = this.#staleCache() ?? (node.isSilent ? await this.#doubtAbout(node, signal) : undefined);
      if (err !== undefined) {
        skipped.add(node.name);
        const message = 'Update health of Node from Controller error, Skipping - no pods will be evicted';
        this.#context.controller.logger.warn({ node: node.name, err }, message);
      }
    };
    await forEachConcurrently(nodes, check, READS_MAX);
    return skipped;
  }

  #staleCache(): string | undefined {
    const cached = this.#context.caches.of(resources.leases).resourceVersion;
    if (cached < this.#liveVersion) {
      return staleText(String(cached), String(this.#liveVersion));
    }
    this.#liveVersion = 0n;
    return undefined;
  }

  /** @returns undefined if the server confirms the node's silence */
  async #doubtAbout({ name, leaseVersion = '' }: CheckedNode, signal: AbortSignal): Promise<string | undefined> {
    try {
      const read = this.#context.client.get(resources.leases, name, { namespace: LEASE_NAMESPACE, signal });
      const liveVersion = (await unlessNotFound(read))?.metadata.resourceVersion;
      if (liveVersion === undefined || liveVersion === leaseVersion) {
        return undefined;
      }
      if (BigInt(liveVersion) > this.#liveVersion) {
        this.#liveVersion = BigInt(liveVersion);
      }
      return staleText(leaseVersion, liveVersion);
    } catch (error) {
      signal.throwIfAborted();
      return `error looking up lease to verify node ${name}: ${inGoWording(describeError(error))}`;
    }
  }
}

const staleText = (read: string, written: string): string =>
  `read version: ${read} is not as new as written version: ${written} for group resource leases.coordination.k8s.io`;
