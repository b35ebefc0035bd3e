import { type ClusterRole, type ClusterRoleBinding, resources } from '@wherry/api';
import { type ApiClient, unlessNotFound } from '@wherry/client';
import { hollowNodeNames, hollowUser } from '../specs/hollow-nodes.ts';
import type { ClusterConfig } from '../state/config.ts';
import { type AddonContext, deleteIfExists, readAddon } from './manifests.ts';

/** Lets the hollow-nodes daemon impersonate exactly its current nodes. Without hollow nodes, its RBAC is removed. */
export async function ensureHollowRbac(
  { root, signal }: AddonContext,
  client: ApiClient,
  config: Pick<ClusterConfig, 'hollowNodes'>,
): Promise<void> {
  if (config.hollowNodes === undefined) {
    await deleteIfExists(client, resources.clusterrolebindings, hollowUser, signal);
    await deleteIfExists(client, resources.clusterroles, hollowUser, signal);
    return;
  }
  const [role, binding] = readAddon(root, 'hollow-nodes') as readonly [ClusterRole, ClusterRoleBinding];
  const resourceNames = hollowNodeNames(config).map((name) => `system:node:${name}`);
  const rules = [
    ...(role.rules ?? []),
    { apiGroups: [''], resources: ['users'], resourceNames, verbs: ['impersonate'] },
  ];
  if (await unlessNotFound(client.patch(resources.clusterroles, hollowUser, { rules }, { signal }))) return;
  await client.create(resources.clusterroles, { ...role, rules }, { signal });
  await client.create(resources.clusterrolebindings, binding, { signal });
}
