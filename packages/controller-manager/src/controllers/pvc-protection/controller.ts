// Upstream: pkg/controller/volume/pvcprotection/pvc_protection_controller.go.
import { type Pod, resources, type Stored } from '@wherry/api';
import { isMitigated } from '@wherry/daemon';
import { LivePods } from '../../clients/live-pods.ts';
import { writeProtection } from '../../clients/protection.ts';
import { claimsOf } from '../../pods/claims.ts';
import { BY_CLAIM } from '../../runtime/caches.ts';
import type { ControllerContext } from '../../runtime/context.ts';
import { isShutDown, planClaim, usesClaim } from './plan.ts';

/** Upstream's workers end when they find no work, and are started again after this time. */
const PERIOD_MS = 1_000;
const NEXT_CHECK = { kind: 'period', reason: "until the next check of the claims' protection" } as const;

/** Delays the deletion of a claim while pods use it. */
export function startPvcProtection(context: ControllerContext): void {
  const { caches, client, controller } = context;
  const claims = caches.of(resources.persistentvolumeclaims);
  const live = new LivePods(client, context.scope.signal);
  const isPrompt = isMitigated(context, 'prompt-controllers');
  const untilCheck = () => (isPrompt ? 0 : { ...NEXT_CHECK, ms: controller.untilTickMs(PERIOD_MS) ?? 0 });
  controller.watch(claims, ({ key }) => [key], untilCheck);
  controller.watch(
    caches.pods,
    ({ kind, object }) => (kind === 'deleted' || isShutDown(object) ? keysOf(object) : []),
    untilCheck,
  );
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
