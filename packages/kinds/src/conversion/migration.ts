// StorageVersionMigration, which releases up to 0.8 stored in v1alpha1. Later versions have standard conditions.
import type { StorageVersionMigration, StorageVersionMigrationV1alpha1 } from '@wherry/api';

export function migrationToV1beta1({
  spec,
  status,
  ...head
}: StorageVersionMigrationV1alpha1): StorageVersionMigration {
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
  } as StorageVersionMigration;
}
