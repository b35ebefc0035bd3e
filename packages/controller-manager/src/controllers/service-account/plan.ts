import type { Namespace, ServiceAccount, Stored } from '@wherry/api';

/** Every active namespace has this ServiceAccount, for pods that name none. */
export const DEFAULT_ACCOUNT = 'default';

/** The account to create, if the namespace lacks it. */
export function planServiceAccount(
  namespace: Stored<Namespace>,
  existing: ServiceAccount | undefined,
): ServiceAccount | undefined {
  if (existing !== undefined || !isActive(namespace)) {
    return undefined;
  }
  return { metadata: { name: DEFAULT_ACCOUNT, namespace: namespace.metadata.name } };
}

export function isActive(namespace: Stored<Namespace>): boolean {
  return namespace.metadata.deletionTimestamp === undefined && namespace.status?.phase !== 'Terminating';
}
