// Upstream: pkg/controller/ttl/ttl_controller.go.

import { ignoreErrors, isNotFound, resources } from '@wherry/api';
import { counted } from '@wherry/formats';
import type { ControllerContext } from '../../runtime/context.ts';
import { TTL_ANNOTATION, ttlOf, ttlStep } from './plan.ts';

export function startNodeTtl(context: ControllerContext): void {
  const { controller } = context;
  const nodes = context.caches.of(resources.nodes);
  let count = 0;
  let step = 0;
  controller.watch(nodes, ({ kind, key }) => {
    if (kind === 'added') {
      count++;
    }
    if (kind === 'deleted') {
      count--;
    }
    step = ttlStep(count, step);
    // As upstream, the other nodes follow with their next status report.
    return [key];
  });
  controller.run([nodes], async (name, sync) => {
    const node = nodes.get(name);
    const ttl = ttlOf(step);
    if (node === undefined || node.metadata.annotations?.[TTL_ANNOTATION] === ttl) {
      return undefined;
    }
    const patch = { metadata: { annotations: { [TTL_ANNOTATION]: ttl } } };
    await sync.patch(resources.nodes, node, 'annotate', patch).catch(ignoreErrors(isNotFound));
    sync.logPlan([node], `the cluster has ${counted(count, 'node')}`);
    return undefined;
  });
}
