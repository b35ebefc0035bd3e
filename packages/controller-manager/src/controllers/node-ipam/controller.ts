// Upstream: pkg/controller/nodeipam/ipam/range_allocator.go.

import { isConflict, isNotFound, type Node, resources, type Stored } from '@wherry/api';
import { messageOf } from '@wherry/formats';
import { nodeRangeMetrics } from '../../metrics/node-ranges.ts';
import { podCidrs } from '../../routes/pod-cidrs.ts';
import { batchMs, forEachConcurrently } from '../../runtime/batches.ts';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import { parseClusterRanges, planAllocations, usageOf } from './plan.ts';

/** The only key: all nodes are planned together, so that no two get the same CIDR. */
const ALL_NODES = 'nodes';
const EXHAUSTED = 'CIDR allocation failed; there are no remaining CIDRs left to allocate in the accepted range';

export function startNodeIpam(context: ControllerContext): void {
  const { caches, options, controller } = context;
  if (!options.allocateNodeCidrs || options.clusterCidr === undefined) {
    return;
  }
  const ranges = parseClusterRanges(options.clusterCidr, options.nodeMaskSizes);
  const reserved = options.serviceCidr === undefined ? [] : options.serviceCidr.split(',');
  const nodes = caches.of(resources.nodes);
  const recorder = context.recorder('cidrAllocator');
  /** Records an event, and returns the error that fails the sync. */
  const failure = (node: Stored<Node>, reason: string, problem: string): Error => {
    const { name } = node.metadata;
    recorder.event(referenceTo(resources.nodes, node), 'Normal', reason, `Node ${name} status is now: ${reason}`);
    return new Error(`error syncing '${name}': ${problem}, requeuing`);
  };
  const taken = (): readonly string[] => [...reserved, ...nodes.list().flatMap(({ spec }) => podCidrs(spec))];
  const count = nodeRangeMetrics(context.metrics, () => usageOf(ranges, taken()));
  context.scope.onClose(
    nodes.onChange(({ kind, object, previous }) => {
      if (kind !== 'deleted' && previous !== undefined && hasRange(previous)) {
        return;
      }
      count(kind === 'deleted' ? 'releases' : 'allocations', usageOf(ranges, podCidrs(object.spec)));
    }),
  );
  controller.watch(
    nodes,
    ({ object, kind }) => (kind !== 'deleted' && !hasRange(object) ? [ALL_NODES] : []),
    () => batchMs(nodes.size),
  );
  controller.run([nodes], async (key, sync) => {
    const read = nodes.list();
    await forEachConcurrently(planAllocations(read, ranges, reserved), async ({ node, podCIDRs }) => {
      const { name, uid } = node.metadata;
      if (podCIDRs === undefined) {
        throw failure(node, 'CIDRNotAvailable', `failed to allocate cidr from cluster cidr: ${EXHAUSTED}`);
      }
      try {
        // Other controllers write to a new node too, so its version may have changed while earlier nodes were patched.
        const latest = nodes.get(name);
        if (latest?.metadata.uid !== uid || hasRange(latest)) {
          return;
        }
        const { resourceVersion } = latest.metadata;
        // The resourceVersion makes the patch conflict if another writer has assigned a CIDR.
        const patch = { metadata: { resourceVersion }, spec: { podCIDR: podCIDRs[0], podCIDRs } };
        await sync.patch(resources.nodes, node, 'allocate', patch);
        controller.logger.info({ node: name, podCIDRs }, 'Set node PodCIDR');
      } catch (error) {
        if (isNotFound(error)) {
          return;
        }
        if (sync.signal.aborted) {
          throw error;
        }
        if (!isConflict(error)) {
          throw failure(node, 'CIDRAssignmentFailed', messageOf(error));
        }
        // The node changed; retry once the cache has the new version.
        controller.queue.addRateLimited(key);
      }
    }).finally(() => sync.logPlan(read, 'nodes lack a pod CIDR'));
    return undefined;
  });
}

function hasRange(node: Stored<Node>): boolean {
  return (node.spec?.podCIDR ?? '') !== '';
}
