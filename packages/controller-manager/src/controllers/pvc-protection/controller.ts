// Upstream: pkg/controller/volume/pvcprotection/pvc_protection_controller.go.
import { type Pod, resources, type Stored } from '@wherry/api';
import { LivePods } from '../../clients/live-pods.ts';
import { writeProtection } from '../../clients/protection.ts';
import { claimsOf } from '../../pods/claims.ts';
import { BY_CLAIM } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { isShutDown, planClaim, usesClaim } from './plan.ts';

/** Delays the deletion of a claim while pods use it. */
export function startPvcProtection(context: ControllerContext): void {
  const { caches, client, controller } = context;
  const claims = caches.of(resources.persistentvolumeclaims);
  const live = new LivePods(client, context.scope.signal);
  controller.watchPrimary(claims);
  controller.watch(caches.pods, ({ kind, object }) => (kind === 'deleted' || isShutDown(object) ? keysOf(object) : []));
  controller.run([claims, caches.pods], async (key, sync) => {
    const claim = claims.get(key);
    if (claim === undefined) return undefined;
    const plan = planClaim(claim, caches.pods.byIndex(BY_CLAIM, key));
    if (plan === undefined) return undefined;
    if (plan.kind === 'remove') {
      // The cache may miss a pod that was just scheduled, and removing the finalizer cannot be undone.
      const pods = await live.list(claim.metadata.namespace ?? '');
      if (pods.some((pod) => usesClaim(pod, claim))) return { requeueAfterMs: 1_000 };
    }
    await writeProtection(sync, resources.persistentvolumeclaims, claim, plan);
    return undefined;
  });
}

function keysOf(pod: Stored<Pod>): readonly string[] {
  return claimsOf(pod).map((claim) => `${pod.metadata.namespace ?? ''}/${claim}`);
}
