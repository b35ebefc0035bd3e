// Upstream: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go.
import { objectKey, resources } from '@wherry/api';
import type { ControllerContext } from '../../runtime/context.ts';
import { aggregatedRules } from './plan.ts';

export function startClusterRoleAggregation(context: ControllerContext): void {
  const { controller } = context;
  const roles = context.caches.of(resources.clusterroles);
  // Any role may be selected by any aggregated role. Those are few, so requeue them all.
  controller.watch(roles, () =>
    roles
      .list()
      .filter((role) => role.aggregationRule !== undefined)
      .map(objectKey),
  );
  controller.run([roles], async (name, sync) => {
    const role = roles.get(name);
    const rules = role === undefined ? undefined : aggregatedRules(role, roles.list());
    if (role === undefined || rules === undefined) {
      return undefined;
    }
    const config = { metadata: { name, resourceVersion: role.metadata.resourceVersion }, rules };
    const options = { fieldManager: controller.name, force: true, signal: sync.signal };
    const written = await context.client.apply(resources.clusterroles, config, options);
    sync.wrote(resources.clusterroles, 'update', written);
    sync.logPlan([role], 'the selected ClusterRoles changed');
    return undefined;
  });
}
