// Upstream: pkg/controller/garbagecollector/garbagecollector.go, attemptToDeleteItem.
import type { OwnerReference } from '@wherry/api';
import type { PropagationPolicy } from '@wherry/client';
import { FOREGROUND_FINALIZER, type GraphNode, ORPHAN_FINALIZER, waitsForDependents } from './graph.ts';

/** `solid`: the owner exists. `waiting`: it is in foreground deletion and waits for its dependents. */
export type OwnerState = 'solid' | 'absent' | 'waiting';

export type CollectionPlan =
  | { readonly kind: 'keep' }
  /** Removes the references to absent and waiting owners; a solid owner remains. */
  | { readonly kind: 'drop-owners'; readonly uids: readonly string[]; readonly why: string }
  /** `unblock`: the object may be in an ownership cycle, so blockOwnerDeletion must be cleared first. */
  | { readonly kind: 'delete'; readonly policy: PropagationPolicy; readonly unblock: boolean; readonly why: string }
  | { readonly kind: 'await-dependents'; readonly toDelete: readonly string[] }
  | { readonly kind: 'remove-finalizer'; readonly finalizer: string; readonly why: string };

/**
 * Decides an object's fate from the states of its owners. It is deleted when no solid owner is left, with the
 * propagation policy that its own finalizers imply.
 */
export function planCollection(node: GraphNode, stateOf: (owner: OwnerReference) => OwnerState): CollectionPlan {
  if (waitsForDependents(node)) {
    return planForegroundDeletion(node);
  }
  if (node.beingDeleted || node.owners.length === 0) {
    return { kind: 'keep' };
  }
  const states = node.owners.map((owner) => [owner.uid, stateOf(owner)] as const);
  const gone = states.filter(([, state]) => state !== 'solid').map(([uid]) => uid);
  if (gone.length < states.length) {
    return gone.length === 0 ? { kind: 'keep' } : { kind: 'drop-owners', uids: gone, why: 'another owner remains' };
  }
  const waiting = states.some(([, state]) => state === 'waiting');
  if (waiting && node.dependents.size > 0) {
    const unblock = [...node.dependents].some(waitsForDependents);
    return { kind: 'delete', policy: 'Foreground', unblock, why: 'the owner is in foreground deletion' };
  }
  return { kind: 'delete', policy: policyOf(node), unblock: false, why: 'all owners are deleted' };
}

function planForegroundDeletion(node: GraphNode): CollectionPlan {
  const blocking = [...node.dependents].filter((dependent) =>
    dependent.owners.some((owner) => owner.uid === node.uid && owner.blockOwnerDeletion === true),
  );
  if (blocking.length === 0) {
    return { kind: 'remove-finalizer', finalizer: FOREGROUND_FINALIZER, why: 'no blocking dependents remain' };
  }
  return {
    kind: 'await-dependents',
    toDelete: blocking.filter((dependent) => !waitsForDependents(dependent)).map((dependent) => dependent.uid),
  };
}

function policyOf(node: GraphNode): PropagationPolicy {
  if (node.finalizers.includes(ORPHAN_FINALIZER)) {
    return 'Orphan';
  }
  return node.finalizers.includes(FOREGROUND_FINALIZER) ? 'Foreground' : 'Background';
}
