import { objectKey, type ReplicaSet, resources } from '@wherry/api';
import type { Sync } from '../runtime/sync.ts';

/** A write of a Deployment's plan. */
interface Action {
  readonly kind: 'create' | 'update' | 'delete';
  readonly replicaSet: ReplicaSet;
}

/**
 * Remembers the cached ReplicaSets for which a patch was sent. If a later plan reads the same version, the patch has
 * failed or its response was lost. In the second case that plan counts too few replicas, and would exceed maxSurge.
 * Upstream trusts its cache here, and can exceed it.
 */
export class PatchedReplicaSets {
  readonly #versions = new WeakSet<ReplicaSet>();

  /** Called before a patch is sent. */
  note({ context }: Sync, replicaSet: ReplicaSet): void {
    const cached = context.caches.of(resources.replicasets).get(objectKey(replicaSet));
    if (cached !== undefined) {
      this.#versions.add(cached);
    }
  }

  /** Asks the API server about each doubtful patch. If one has taken effect, the key waits until the cache shows it. */
  async isCacheBehind(sync: Sync, cached: readonly ReplicaSet[], [first]: readonly Action[]): Promise<boolean> {
    if (first === undefined) {
      return false;
    }
    // Another patch of the same version conflicts by itself, and that ends the plan.
    const doubtful = cached.filter((replicaSet) => this.#versions.has(replicaSet) && !patches(first, replicaSet));
    for (const replicaSet of doubtful) {
      const { resourceVersion } = (await sync.get(resources.replicasets, objectKey(replicaSet))).metadata;
      if (resourceVersion !== replicaSet.metadata?.resourceVersion) {
        sync.controller.ownWrites.wrote(sync.key, sync.context.caches.of(resources.replicasets), resourceVersion);
        return true;
      }
      this.#versions.delete(replicaSet);
    }
    return false;
  }
}

function patches(action: Action, replicaSet: ReplicaSet): boolean {
  return action.kind === 'update' && objectKey(action.replicaSet) === objectKey(replicaSet);
}
