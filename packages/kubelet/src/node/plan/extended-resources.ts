import type { NodeStatus } from '@wherry/api';

/** An extended resource has a domain outside kubernetes.io. An operator or an administrator advertises it. */
function isExtended(name: string): boolean {
  return name.includes('/') && !name.slice(0, name.indexOf('/')).endsWith('kubernetes.io');
}

/**
 * Keeps the extended resources that other clients wrote into the node's capacity, and makes them allocatable.
 * @returns the status, and a patch that also deletes allocatable resources that have left the capacity
 */
export function withExtendedResources(
  own: NodeStatus,
  known: NodeStatus | undefined,
): { readonly status: NodeStatus; readonly patch: object } {
  const isExternal = (name: string) => isExtended(name) && !(name in (own.capacity ?? {}));
  const external = Object.fromEntries(Object.entries(known?.capacity ?? {}).filter(([name]) => isExternal(name)));
  const gone = Object.keys(known?.allocatable ?? {}).filter((name) => isExternal(name) && !(name in external));
  if (Object.keys(external).length + gone.length === 0) {
    return { status: own, patch: own };
  }
  const allocatable = { ...own.allocatable, ...external };
  const status: NodeStatus = { ...own, capacity: { ...own.capacity, ...external }, allocatable };
  const deletions = Object.fromEntries(gone.map((name) => [name, null]));
  return { status, patch: { ...status, allocatable: { ...allocatable, ...deletions } } };
}
