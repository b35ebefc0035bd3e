// The default StorageClass and what its provisioner may do.
import type { ClusterRole, ClusterRoleBinding, PolicyRule, StorageClass } from '@wherry/api';

const rbac = 'rbac.authorization.k8s.io';
const name = 'wherry:local-path-provisioner';

const rule = (group: string, resources: readonly string[], verbs: readonly string[]): PolicyRule => ({
  apiGroups: [group],
  resources,
  verbs,
});

export const provisionerRole: ClusterRole = {
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRole',
  metadata: { name },
  rules: [
    rule('', ['persistentvolumes'], ['create', 'delete', 'get', 'list', 'patch', 'watch']),
    rule('', ['persistentvolumeclaims'], ['get', 'list', 'watch']),
    rule('', ['persistentvolumeclaims/status'], ['patch']),
    rule('', ['nodes'], ['get']),
    rule('', ['events'], ['create', 'patch', 'update']),
    rule('events.k8s.io', ['events'], ['create', 'patch', 'update']),
    rule('storage.k8s.io', ['storageclasses'], ['get', 'list', 'watch']),
  ],
};

export const provisionerBinding: ClusterRoleBinding = {
  apiVersion: `${rbac}/v1`,
  kind: 'ClusterRoleBinding',
  metadata: { name },
  roleRef: { apiGroup: rbac, kind: 'ClusterRole', name },
  subjects: [{ apiGroup: rbac, kind: 'User', name }],
};

/** As kind's: made when the first pod is placed, gone with the claim. */
export const standardClass: StorageClass = {
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'standard', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner: 'wherry.io/local-path',
  reclaimPolicy: 'Delete',
  volumeBindingMode: 'WaitForFirstConsumer',
  allowVolumeExpansion: true,
};
