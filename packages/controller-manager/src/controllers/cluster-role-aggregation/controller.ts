// Upstream: pkg/controller/clusterroleaggregation/clusterroleaggregation_controller.go.
import { objectKey, resources } from '@wherry/api';
import type { ControllerContext } from '../../runtime/context.ts';
import { Controller } from '../../runtime/controller.ts';
import { aggregatedRules } from './plan.ts';

const WORKERS = 5;

export function startClusterRoleAggregation(context: ControllerContext): void {
  const { caches, client } = context;
  const roles = caches.of(resources.clusterroles);
  const controller = new Controller(context, 'clusterrole-aggregation-controller');
  // Any role may be selected by any aggregated role. Those are few, so requeue them all.
  controller.watch(roles, () =>
    roles
      .list()
      .filter((role) => role.aggregationRule !== undefined)
      .map(objectKey),
  );
  controller.run(WORKERS, [roles], async (name, signal) => {
    const role = roles.get(name);
    const rules = role === undefined ? undefined : aggregatedRules(role, roles.list());
    if (role === undefined || rules === undefined) return undefined;
    const patch = { metadata: { resourceVersion: role.metadata.resourceVersion }, rules };
    const written = await client.patch(resources.clusterroles, name, patch, { signal });
    const { resourceVersion } = written.metadata;
    controller.ownWrites.wrote(name, roles, resourceVersion);
    controller.logPlan(name, [role], 'the selected ClusterRoles changed', [
      { verb: 'update', key: `clusterroles/${name}`, resourceVersion },
    ]);
    return undefined;
  });
}
