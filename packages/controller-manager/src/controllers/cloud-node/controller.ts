// The node controllers of the local provider. Its machines are those of --local-machines.
import { type Node, resources, type Stored } from '@wherry/api';
import type { Outcome } from '@wherry/client';
import { jsonEqual } from '@wherry/formats';
import { type ControllerContext, referenceTo } from '../../runtime/context.ts';
import type { Machine } from '../../runtime/machines.ts';
import type { Sync } from '../../runtime/sync.ts';
import { awaitsInitialization, isNodeReady, needsMonitoring, planInitialization, planLifecycle } from './plan.ts';

/** Gives a node whose kubelet has --cloud-provider=external its ID and addresses, and lets pods onto it. */
export function startCloudNodes(context: ControllerContext): void {
  const { name } = context.controller;
  startForNodes(context, awaitsInitialization, async (cached, listMachines, sync) => {
    const plan = planInitialization(cached, context.options.clusterName, await listMachines());
    if (plan === undefined) {
      return undefined;
    }
    const { addresses, labels, spec } = plan;
    let node = cached;
    if (!jsonEqual(cached.status?.addresses, addresses)) {
      const patch = ifUnchanged(cached, { status: { addresses } });
      node = await sync.patch(resources.nodes, cached, 'set-addresses', patch, { subresource: 'status' });
    }
    // The taint is removed last, because nothing looks at the node again after that.
    await sync.patch(resources.nodes, node, 'initialize', ifUnchanged(node, { spec }, { labels }));
    context.recorder(name).event(referenceTo(resources.nodes, node), 'Normal', 'Synced', 'Node synced successfully');
    sync.logPlan([cached], `its machine is ${spec.providerID}`);
    return undefined;
  });
}

/** Deletes a node that is not Ready if its machine is gone, and taints it if its machine is stopped. */
export function startCloudNodeLifecycle(context: ControllerContext): void {
  const { name } = context.controller;
  startForNodes(context, needsMonitoring, async (node, listMachines, sync) => {
    const machines = isNodeReady(node) ? [] : await listMachines();
    const plan = planLifecycle(node, context.options.clusterName, machines);
    if (plan?.kind === 'taint') {
      const verb = isNodeReady(node) ? 'untaint' : 'taint';
      await sync.patch(resources.nodes, node, verb, ifUnchanged(node, { spec: { taints: plan.taints } }));
    }
    if (plan?.kind === 'delete') {
      const { uid, resourceVersion } = node.metadata;
      await sync.delete(resources.nodes, node, { preconditions: { uid, resourceVersion } });
      const message = `Deleting node ${sync.key} because it does not exist in the cloud provider`;
      context.recorder(name).event(referenceTo(resources.nodes, node), 'Normal', 'DeletingNode', message);
    }
    if (plan !== undefined) {
      sync.logPlan([node], plan.why);
    }
    return { requeueAfterMs: context.options.nodeMonitorPeriodMs };
  });
}

/** A patch that conflicts if the node has changed: it replaces lists that other controllers write too. */
const ifUnchanged = ({ metadata: { resourceVersion } }: Stored<Node>, fields: object, metadata = {}): object => ({
  metadata: { ...metadata, resourceVersion },
  ...fields,
});

/** The machines are listed only for a node that `selects` accepts, so most clusters never ask for them. */
function startForNodes(
  context: ControllerContext,
  selects: (node: Node, cluster: string) => boolean,
  reconcile: (
    node: Stored<Node>,
    listMachines: () => Promise<readonly Machine[]>,
    sync: Sync,
  ) => Promise<Outcome | undefined>,
): void {
  const { controller } = context;
  const { localMachines, clusterName } = context.options;
  if (localMachines === undefined) {
    return;
  }
  const nodes = context.caches.of(resources.nodes);
  controller.watch(nodes, ({ key, object }) => (selects(object, clusterName) ? [key] : []));
  controller.run([nodes], async (key, sync) => {
    const node = nodes.get(key);
    if (node === undefined || !selects(node, clusterName)) {
      return undefined;
    }
    return reconcile(node, () => context.listMachines(localMachines, clusterName, sync.signal), sync);
  });
}
