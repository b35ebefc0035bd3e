// Upstream: pkg/controller/servicecidrs/servicecidrs_controller.go.

import { isBeingDeleted, objectKey, resources } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { ControllerContext } from '../../runtime/context.ts';
import { blockingAddress, planServiceCidr, SERVICE_CIDR_FINALIZER } from './plan.ts';
import { DELETION_GRACE } from './waits.ts';

export function startServiceCidrs(context: ControllerContext): void {
  const { caches, clock, controller } = context;
  const ranges = caches.of(resources.servicecidrs);
  const addresses = caches.of(resources.ipaddresses);
  controller.watch(ranges, () => ranges.list().map(objectKey));
  controller.watch(addresses, ({ kind }) =>
    kind === 'deleted' ? ranges.list().filter(isBeingDeleted).map(objectKey) : [],
  );
  controller.run([ranges, addresses], async (name, sync) => {
    const range = ranges.get(name);
    if (range === undefined) {
      return undefined;
    }
    const nowMs = clock.now();
    const plan = planServiceCidr(range, ranges.list(), addresses.list(), nowMs, rfc3339(nowMs));
    if (plan.kind === 'none') {
      return undefined;
    }
    if (plan.kind === 'wait') {
      return { requeueAfterMs: plan.afterMs, waitsFor: DELETION_GRACE };
    }
    if (plan.kind === 'report') {
      if (plan.condition.status === 'False') {
        const fields = { IPAddress: blockingAddress(range, ranges.list(), addresses.list()) };
        controller.logger.info(fields, 'Deleting ServiceCIDR blocked by IP address');
      }
      const patch = { status: { conditions: [plan.condition] } };
      await sync.patch(resources.servicecidrs, range, plan.kind, patch, { subresource: 'status', type: 'strategic' });
    } else {
      const { resourceVersion, finalizers = [] } = range.metadata;
      const others = finalizers.filter((finalizer) => finalizer !== SERVICE_CIDR_FINALIZER);
      const next = plan.kind === 'protect' ? [...others, SERVICE_CIDR_FINALIZER] : others;
      await sync.patch(resources.servicecidrs, range, plan.kind, { metadata: { resourceVersion, finalizers: next } });
    }
    sync.logPlan([range], 'finalizer and Ready condition follow the IPAddresses in use');
    return undefined;
  });
}
