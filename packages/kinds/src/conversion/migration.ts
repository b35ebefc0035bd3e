// StorageVersionMigration. v1beta1 has no version of its resource and no continue token, and has standard conditions.
import type { StorageVersionMigration, StorageVersionMigrationV1beta1 } from '@wherry/api';

export function migrationToV1beta1({ spec, status, ...head }: StorageVersionMigration): StorageVersionMigrationV1beta1 {
  const { group = '', resource = '' } = spec?.resource ?? {};
  const { conditions: stored, ...rest } = status ?? {};
  const conditions = stored?.map(({ lastUpdateTime, ...condition }) => ({
    reason: '',
    message: '',
    ...condition,
    ...(lastUpdateTime && { lastTransitionTime: lastUpdateTime }),
  }));
  return {
    ...head,
    apiVersion: 'storagemigration.k8s.io/v1beta1',
    spec: { resource: { group, resource } },
    status: { ...rest, ...(conditions && { conditions }) },
  } as StorageVersionMigrationV1beta1;
}

export function migrationToV1alpha1({
  spec,
  status,
  ...head
}: StorageVersionMigrationV1beta1): StorageVersionMigration {
  const { group, resource } = spec?.resource ?? {};
  const conditions = status?.conditions?.map(({ lastTransitionTime, reason, message, ...condition }) => ({
    ...condition,
    ...(lastTransitionTime && { lastUpdateTime: lastTransitionTime }),
    ...(reason && { reason }),
    ...(message && { message }),
  }));
  return {
    ...head,
    apiVersion: 'storagemigration.k8s.io/v1alpha1',
    spec: { resource: { ...(group && { group }), ...(resource && { resource }) } },
    status: { ...status, ...(conditions && { conditions }) },
  };
}
