import { type ApiObject, type ClusterRole, type ClusterRoleBinding, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import { HOLLOW_USER, hollowNodeNames } from './hollow-nodes.ts';
import { deleteIfExists } from './objects.ts';

/**
 * Lets the hollow-nodes daemon impersonate exactly its current nodes. Without hollow nodes, its RBAC is removed.
 * @param addon the objects of deploy/addons/hollow-nodes.yaml
 */
export async function ensureHollowRbac(
  client: ApiClient,
  addon: readonly ApiObject[],
  config: { readonly hollowNodes?: number | undefined },
  signal: AbortSignal,
): Promise<void> {
  if (config.hollowNodes === undefined) {
    await deleteIfExists(client, resources.clusterrolebindings, HOLLOW_USER, signal);
    await deleteIfExists(client, resources.clusterroles, HOLLOW_USER, signal);
    return;
  }
  const [role, binding] = addon as readonly [ClusterRole, ClusterRoleBinding];
  const resourceNames = hollowNodeNames(config).map((name) => `system:node:${name}`);
  const rules = [
    ...(role.rules ?? []),
    { apiGroups: [''], resources: ['users'], resourceNames, verbs: ['impersonate'] },
  ];
  if (await unlessNotFound(client.patch(resources.clusterroles, HOLLOW_USER, { rules }, { signal }))) {
    return;
  }
  await client.create(resources.clusterroles, { ...role, rules }, { signal });
  await client.create(resources.clusterrolebindings, binding, { signal });
}
