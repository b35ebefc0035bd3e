// Upstream: pkg/controller/volume/pvcprotection/pvc_protection_controller.go.
import { isPodTerminal, type Pod, resources, type Stored } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import { LivePods } from '../../clients/live-pods.ts';
import { writeProtection } from '../../clients/protection.ts';
import { claimsOf } from '../../pods/claims.ts';
import { BY_CLAIM } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { isShutDown, planClaim, usesClaim } from './plan.ts';
import { withUnusedCondition } from './unused.ts';

/** Delays the deletion of a claim while pods use it, and says in its condition `Unused` since when none does. */
export function startPvcProtection(context: ControllerContext): void {
  const { caches, client, controller } = context;
  const claims = caches.of(resources.persistentvolumeclaims);
  const live = new LivePods(client, context.scope.signal);
  controller.watchPrimary(claims);
  controller.watch(caches.pods, ({ kind, object }) =>
    kind !== 'updated' || isShutDown(object) || isPodTerminal(object) ? keysOf(object) : [],
  );
  controller.run([claims, caches.pods], async (key, sync) => {
    const claim = claims.get(key);
    if (claim === undefined) {
      return undefined;
    }
    const plan = planClaim(claim, caches.pods.byIndex(BY_CLAIM, key));
    if (plan === undefined) {
      const now = rfc3339(context.clock.now());
      const cached = withUnusedCondition(claim, caches.pods.byIndex(BY_CLAIM, key), now);
      // The cache may miss a pod that was just created.
      const updated = cached?.isUnused
        ? withUnusedCondition(claim, await live.list(claim.metadata.namespace ?? ''), now)
        : cached;
      if (updated !== undefined) {
        await sync.updateStatus(resources.persistentvolumeclaims, updated.claim);
        sync.logPlan([claim], updated.isUnused ? 'no pod names the claim' : 'a pod names the claim');
      }
      return undefined;
    }
    if (plan.kind === 'remove') {
      // The cache may miss a pod that was just scheduled, and removing the finalizer cannot be undone.
      const pods = await live.list(claim.metadata.namespace ?? '');
      if (pods.some((pod) => usesClaim(pod, claim))) {
        return { requeueAfterMs: 1_000 };
      }
    }
    await writeProtection(sync, resources.persistentvolumeclaims, claim, plan);
    return undefined;
  });
}

function keysOf(pod: Stored<Pod>): readonly string[] {
  return claimsOf(pod).map((claim) => `${pod.metadata.namespace ?? ''}/${claim}`);
}
