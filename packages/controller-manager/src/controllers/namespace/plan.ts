// Upstream: pkg/controller/namespace/deletion/status_condition_utils.go.
import type { Namespace, NamespaceCondition } from '@wherry/api';
import { incompleteDiscovery } from '../../status/incomplete-discovery.ts';
import type { DeletionResult } from '../../status/namespace-content.ts';

/** The finalizer in spec that holds a namespace until it is empty. */
export const KUBERNETES_FINALIZER = 'kubernetes';

export interface NamespaceStep {
  readonly kind: 'finalize' | 'wait';
  /** The delay until the next attempt. After a failure the queue's back-off takes its place. */
  readonly afterMs: number;
  readonly conditions: readonly NamespaceCondition[] | undefined;
  readonly why: string;
}

/** Upstream's estimate of the time that content without a grace period needs. */
const ESTIMATE_SECONDS = 15;

interface Finding {
  readonly type: string;
  readonly bad: boolean;
  readonly reason: string;
  readonly message: string;
}

/** Decides whether to finalize the namespace or to wait, and computes its conditions. */
export function planNamespace(namespace: Namespace, result: DeletionResult, now: string): NamespaceStep {
  const conditions = mergeConditions(namespace.status?.conditions ?? [], findings(result), now);
  const failed = result.discoveryFailures.length + result.deletionFailures.length > 0;
  const left = [...result.remaining.values()].reduce((sum, count) => sum + count, 0);
  if (!failed && left === 0) {
    return { kind: 'finalize', afterMs: 0, conditions, why: 'the namespace is empty' };
  }
  const estimate = result.graceSeconds > 0 ? result.graceSeconds : ESTIMATE_SECONDS;
  return {
    kind: 'wait',
    afterMs: Math.floor(estimate / 2 + 1) * 1_000,
    conditions,
    why: failed ? 'some content could not be deleted' : `${left} ${left === 1 ? 'object is' : 'objects are'} left`,
  };
}

function findings(result: DeletionResult): readonly Finding[] {
  const { discoveryFailures, deletionFailures } = result;
  return [
    discoveryFailures.length > 0
      ? {
          type: 'NamespaceDeletionDiscoveryFailure',
          bad: true,
          reason: 'DiscoveryFailed',
          message: `Discovery failed for some groups, ${discoveryFailures.length} failing: ${incompleteDiscovery(discoveryFailures)}`,
        }
      : {
          type: 'NamespaceDeletionDiscoveryFailure',
          bad: false,
          reason: 'ResourcesDiscovered',
          message: 'All resources successfully discovered',
        },
    {
      type: 'NamespaceDeletionGroupVersionParsingFailure',
      bad: false,
      reason: 'ParsedGroupVersions',
      message: 'All legacy kube types successfully parsed',
    },
    deletionFailures.length > 0
      ? {
          type: 'NamespaceDeletionContentFailure',
          bad: true,
          reason: 'ContentDeletionFailed',
          message: `Failed to delete all resource types, ${deletionFailures.length} remaining: ${deletionFailures.toSorted().join(', ')}`,
        }
      : {
          type: 'NamespaceDeletionContentFailure',
          bad: false,
          reason: 'ContentDeleted',
          message: 'All content successfully deleted, may be waiting on finalization',
        },
    remainingFinding(result.hidesRemaining ? new Map() : result.remaining),
    finalizersFinding(result.hidesRemaining ? new Map() : result.finalizers),
  ];
}

function remainingFinding(remaining: ReadonlyMap<string, number>): Finding {
  const type = 'NamespaceContentRemaining';
  if (remaining.size === 0) {
    return { type, bad: false, reason: 'ContentRemoved', message: 'All content successfully removed' };
  }
  const parts = [...remaining].sort().map(([resource, count]) => `${resource} has ${count} resource instances`);
  return {
    type,
    bad: true,
    reason: 'SomeResourcesRemain',
    message: `Some resources are remaining: ${parts.join(', ')}`,
  };
}

function finalizersFinding(finalizers: ReadonlyMap<string, number>): Finding {
  const type = 'NamespaceFinalizersRemaining';
  if (finalizers.size === 0) {
    const message = 'All content-preserving finalizers finished';
    return { type, bad: false, reason: 'ContentHasNoFinalizers', message };
  }
  const parts = [...finalizers].sort().map(([finalizer, count]) => `${finalizer} in ${count} resource instances`);
  const message = `Some content in the namespace has finalizers remaining: ${parts.join(', ')}`;
  return { type, bad: true, reason: 'SomeFinalizersRemain', message };
}

/** @returns undefined when nothing changes */
function mergeConditions(
  old: readonly NamespaceCondition[],
  found: readonly Finding[],
  now: string,
): readonly NamespaceCondition[] | undefined {
  let changed = false;
  const types = new Set(found.map(({ type }) => type));
  const merged = old.filter(({ type }) => !types.has(type));
  for (const { type, bad, reason, message } of found) {
    const current = old.find((condition) => condition.type === type);
    const status = bad ? 'True' : 'False';
    const same = current?.status === status && current.reason === reason && current.message === message;
    if (same) {
      merged.push(current);
      continue;
    }
    changed = true;
    const since = current?.status === status ? (current.lastTransitionTime ?? now) : now;
    merged.push({ type, status, reason, message, lastTransitionTime: since });
  }
  return changed ? merged : undefined;
}
