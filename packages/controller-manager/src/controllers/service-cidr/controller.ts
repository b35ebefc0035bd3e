// Upstream: pkg/controller/servicecidrs/servicecidrs_controller.go.
import { objectKey, resources } from '@wherry/api';
import { rfc3339 } from '@wherry/formats';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { planServiceCidr, SERVICE_CIDR_FINALIZER } from './plan.ts';

const WORKERS = 5;

export function startServiceCidrs(context: ControllerContext): void {
  const { caches, client, clock } = context;
  const ranges = caches.of(resources.servicecidrs);
  const addresses = caches.of(resources.ipaddresses);
  const controller = new Controller(context, 'service-cidrs-controller');
  controller.watch(ranges, () => ranges.list().map(objectKey));
  const isTerminating = ({ metadata }: { metadata?: { deletionTimestamp?: string } }) => metadata?.deletionTimestamp;
  controller.watch(addresses, ({ kind }) =>
    kind === 'deleted' ? ranges.list().filter(isTerminating).map(objectKey) : [],
  );
  controller.run(WORKERS, [ranges, addresses], async (name, signal) => {
    const range = ranges.get(name);
    if (range === undefined) return undefined;
    const nowMs = clock.now();
    const plan = planServiceCidr(range, ranges.list(), addresses.list(), nowMs, rfc3339(nowMs));
    if (plan.kind === 'none') return undefined;
    if (plan.kind === 'wait') return { requeueAfterMs: plan.afterMs };
    const { resourceVersion, finalizers = [] } = range.metadata;
    const others = finalizers.filter((finalizer) => finalizer !== SERVICE_CIDR_FINALIZER);
    const next = plan.kind === 'protect' ? [...others, SERVICE_CIDR_FINALIZER] : others;
    const written =
      plan.kind === 'report'
        ? await client.patch(
            resources.servicecidrs,
            name,
            { status: { conditions: [plan.condition] } },
            { subresource: 'status', type: 'strategic', signal },
          )
        : await client.patch(
            resources.servicecidrs,
            name,
            { metadata: { resourceVersion, finalizers: next } },
            { type: 'merge', signal },
          );
    const version = written.metadata.resourceVersion;
    controller.ownWrites.wrote(name, ranges, version);
    const action = { verb: plan.kind, key: `servicecidrs/${name}`, resourceVersion: version };
    controller.logPlan(name, [range], 'finalizer and Ready condition follow the IPAddresses in use', [action]);
    return undefined;
  });
}
