import type { NodeStatus } from '@wherry/api';

/** Named with a domain that is not Kubernetes' own: advertised by others (a device's operator, an administrator). */
function isForeign(name: string): boolean {
  return name.includes('/') && !name.slice(0, name.indexOf('/')).endsWith('kubernetes.io');
}

/**
 * Adds what others have written into the node's capacity: it stays there, and as much of it can be given to pods.
 * @returns the status, and the patch that also takes back what has left the capacity
 */
export function withForeignResources(
  own: NodeStatus,
  known: NodeStatus | undefined,
): { readonly status: NodeStatus; readonly patch: object } {
  const isOthers = (name: string) => isForeign(name) && !(name in (own.capacity ?? {}));
  const foreign = Object.fromEntries(Object.entries(known?.capacity ?? {}).filter(([name]) => isOthers(name)));
  const gone = Object.keys(known?.allocatable ?? {}).filter((name) => isOthers(name) && !(name in foreign));
  if (Object.keys(foreign).length + gone.length === 0) return { status: own, patch: own };
  const allocatable = { ...own.allocatable, ...foreign };
  const status: NodeStatus = { ...own, capacity: { ...own.capacity, ...foreign }, allocatable };
  const taken = Object.fromEntries(gone.map((name) => [name, null]));
  return { status, patch: { ...status, allocatable: { ...allocatable, ...taken } } };
}
